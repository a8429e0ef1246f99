# `docker compose up`: the whole site on one machine. The first start prints the one-time token that makes the first
# account an administrator: `docker compose logs reconcile`.
services:
  reconcile:
    build:
      context: .
      target: run
      # Set these in .env to build with mirrors, or behind a proxy (docs/self-hosting.md).
      args:
        - NODE_IMAGE
        - NPM_REGISTRY
        - EXTRA_CA_CERTS
        - BUILDPLATFORM
        - HTTPS_PROXY
        - HTTP_PROXY
        - NO_PROXY
        - https_proxy
        - http_proxy
        - no_proxy
    image: reconcile
    ports:
      # On the address in HOST, or without it on all of this machine's.
      - "${HOST:+[${HOST:-}]:}${PORT:-3000}:3000"
    volumes:
      - data:/data
    # Every setting of docs/self-hosting.md can go in .env.
    env_file:
      - { path: .env, required: false }
    environment:
      # Fixed inside the container. PORT and HOST in .env are those on this machine.
      PORT: 3000
      HOST: 0.0.0.0
      DATA_DIR: /data
      # The address that people type; needed behind a proxy and for sign-in with GitHub or OIDC.
      NEXTAUTH_URL: ${NEXTAUTH_URL:-}
    read_only: true
    tmpfs:
      - /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # The site starts as many graders as fit within these. 0 means the whole machine.
    cpus: ${CPU_LIMIT:-0}
    mem_limit: ${MEMORY_LIMIT:-0}
    pids_limit: ${PIDS_LIMIT:-2048}
    init: true
    restart: unless-stopped
    stop_grace_period: 15s
    # By default, Docker keeps a container's whole log.
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "5" }

volumes:
  data:
