export interface Restore {
  /** Name of a restore point, or `latest`. */
  point: string;
  /** When it was asked for: the same restore is not done twice. */
  at?: string;
  /** Whose databases return, each named as its service. Default: all. */
  services?: string[];
  /** Without the safeguards, which keep current access and attachments. */
  asIs?: boolean;
  /**
   * By service, the name of the last restore that undid the work of its Jobs. Jobs run again only when their entry changes.
   * Ignored unless the entry `backup` names this restore, so that it cannot outlive a manual edit of `point` or `at`.
   * Default: the Jobs of all restored services run again.
   */
  rerunJobs?: Record<string, string>;
}

/** Where the pods of backups and restores keep their files. */
export const workFolder = "/var/lib/backup";

/** What distinguishes a restore from others. */
export const restoreName = ({ point, at }: Restore): string =>
  at === undefined ? point : `${point} at ${at}`;

/** The name of the restore, if it replaces the databases of a service. */
export const restoreOf = (restore: Restore | undefined, service: string): string | undefined =>
  restore && restore.services?.includes(service) !== false ? restoreName(restore) : undefined;

/**
 * The name of the restore for which the Jobs of a service last had to run again.
 *
 * @param owner the service whose database they write: their own, or Keystone
 */
export function jobsRestoreOf(
  restore: Restore | undefined,
  service: string,
  owner = service,
): string | undefined {
  if (restore?.rerunJobs?.backup === undefined || restore.rerunJobs.backup !== restoreName(restore))
    return restoreOf(restore, owner);
  return restore.rerunJobs[service];
}
