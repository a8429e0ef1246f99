# README.md explains the commands.
services:
  # The site: docker compose up -d
  reconcile:
    build: .
    # Builds and checks the course first. If that fails, a running site stays as it is.
    pull_policy: build
    ports:
      - "${HOST:+[${HOST:-}]:}${PORT:-3000}:3000"
    volumes:
      - data:/data
    # Every setting of Reconcile's hosting guide can go in .env.
    env_file:
      - { path: .env, required: false }
    environment:
      # Fixed inside the container. PORT and HOST in .env are those on this machine.
      PORT: 3000
      HOST: 0.0.0.0
      DATA_DIR: /data
      NEXTAUTH_URL: ${NEXTAUTH_URL:-}
    read_only: true
    tmpfs:
      - /tmp
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # 0 means the whole machine.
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

  # Any author's command: docker compose run --rm author check
  author: &author
    image: reconcile-builder
    pull_policy: never
    profiles: [author]
    volumes:
      - .:/course
      - cache:/cache
    init: true

  # A preview with live reload on http://localhost:3001: docker compose up preview
  preview:
    <<: *author
    command: dev
    ports:
      - 127.0.0.1:3001:3001
    environment:
      PORT: 3001
      # The site's settings in .env don't apply, so that a preview never opens the site's database.
      RECONCILE_FOLDER: /cache
      # Its own build, so that other commands can run beside it.
      COURSE_WORKSPACE: /cache/preview

volumes:
  data:
  cache:
