/**
 * Discards output once its reader has exited (EPIPE), or its terminal is lost (EIO). Exiting would leave a restore or
 * a drain half done, and hide its exit code.
 */
export function ignoreBrokenPipes(): void {
  for (const stream of [process.stdout, process.stderr])
    stream.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code !== "EPIPE" && error.code !== "EIO") throw error;
    });
}
