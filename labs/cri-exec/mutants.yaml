command-left-running:
  killed-by: exec.timeout
  mistake:
    en: A command that times out is not killed, so every slow probe leaves another process in the container.
    zh: 超时的命令没有被杀掉，每次探测超时都会在容器里多留下一个进程。
  changes:
    - file: exec.ts
      from: |2
            await process.kill();
      to: ""

error-is-a-failure:
  killed-by: exec.probe-error
  mistake:
    en: Every error counts as a failed probe, so a typo in the probe's command restarts a healthy container forever.
    zh: 所有错误都被算作探测失败，探针命令写错就会让健康的容器不断重启。
  changes:
    - file: exec.ts
      from: |2
          rpcCodeOf,
      to: ""
    - file: exec.ts
      from: |2
          } catch (error) {
            if (rpcCodeOf(error) === "DEADLINE_EXCEEDED") return "failure";
            throw error;
      to: |2
          } catch {
            return "failure";

exit-137-taken-for-timeout:
  killed-by: exec.any-code
  mistake:
    en: Exit code 137 is treated as a timeout, so a command that was killed for another reason is reported as DEADLINE_EXCEEDED.
    zh: 把退出码 137 当成了超时，因其他原因被杀的命令也被报告为 DEADLINE_EXCEEDED。
  changes:
    - file: exec.ts
      from: const tooLate = () => clock.sleep(timeout).then(() => undefined);
      to: const tooLate = () => clock.sleep(timeout).then(() => 137);
    - file: exec.ts
      from: if (exitCode === undefined) {
      to: if (exitCode === 137) {

exit-code-is-error:
  killed-by: exec.answer
  mistake:
    en: A nonzero exit code is thrown as an error, so the caller never sees the command's result.
    zh: 把非 0 的退出码当作错误抛出，调用方拿不到命令的结果。
  changes:
    - file: exec.ts
      from: |2
          return { stdout: process.stdout, stderr: process.stderr, exitCode };
      to: |2
          if (exitCode !== 0) throw new RpcError("UNKNOWN", `exit code ${exitCode}`);
          return { stdout: process.stdout, stderr: process.stderr, exitCode };

kill-not-awaited:
  killed-by: exec.slow-kill
  mistake:
    en: kill() is not awaited, so the timeout is reported while the command is still running.
    zh: 没有等待 kill() 完成，命令还在运行就报告了超时。
  changes:
    - file: exec.ts
      from: await process.kill();
      to: void process.kill();

missing-command-answers:
  killed-by: exec.no-command
  mistake:
    en: A missing command is given a made-up exit code, so the kubelet restarts a healthy container.
    zh: 命令不存在时编造了一个退出码，kubelet 会因此重启健康的容器。
  changes:
    - file: exec.ts
      from: |2
          const process = await oci.exec(containerId, command);
      to: |2
          const process = await oci.exec(containerId, command).catch(() => undefined);
          if (process === undefined) return { stdout: "", stderr: "not found", exitCode: 127 };

probe-seconds-as-ms:
  killed-by: exec.probe
  mistake:
    en: timeoutSeconds is passed as milliseconds, so healthy containers time out and are restarted.
    zh: 把 timeoutSeconds 直接当作毫秒传入，健康的容器也会因超时被重启。
  changes:
    - file: exec.ts
      from: timeoutSeconds * 1_000,
      to: timeoutSeconds,

timeout-is-an-error:
  killed-by: exec.probe
  mistake:
    en: A timeout is rethrown instead of failing the probe, so a hung program is never restarted.
    zh: 超时被当作错误抛出，而不是判为探测失败，卡死的程序永远不会重启。
  changes:
    - file: exec.ts
      from: |2
          rpcCodeOf,
      to: ""
    - file: exec.ts
      from: |2
            if (rpcCodeOf(error) === "DEADLINE_EXCEEDED") return "failure";
      to: ""

unavailable-runtime-fails-probe:
  killed-by: exec.probe-other-errors
  mistake:
    en: An unreachable runtime is treated like a timeout, so a check that never ran counts as a failure.
    zh: 把运行时不可达也当成了超时，没有执行的检查被算作失败。
  changes:
    - file: exec.ts
      from: if (rpcCodeOf(error) === "DEADLINE_EXCEEDED") return "failure";
      to: if (["DEADLINE_EXCEEDED", "UNAVAILABLE"].includes(String(rpcCodeOf(error)))) return "failure";

waits-out-the-time:
  killed-by: exec.at-once
  mistake:
    en: execSync always waits for the full timeout, even after the command has exited.
    zh: 命令已经退出，execSync 仍要等满整个超时时间。
  changes:
    - file: exec.ts
      from: |2
          return { stdout: process.stdout, stderr: process.stderr, exitCode };
      to: |2
          await clock.sleep(timeout);
          return { stdout: process.stdout, stderr: process.stderr, exitCode };

zero-is-a-limit:
  killed-by: exec.no-limit
  mistake:
    en: A timeout of 0 expires immediately instead of meaning no limit, so the command always fails.
    zh: timeout 为 0 时立即超时，而不是不限时，命令总是失败。
  changes:
    - file: exec.ts
      from: "const exitCode = await (timeout > 0 ? Promise.race([process.wait(), tooLate()]) : process.wait());"
      to: const exitCode = await Promise.race([process.wait(), tooLate()]);
