/** A script that replaces or wraps upstream code at run time. Without a release, no fix is known. */
export interface Workaround {
  /** In the folder `scripts` beside the declaration. */
  script: string;
  /** What upstream does without it. */
  upstream: string;
  /** The first release that does not need it. */
  fixedIn?: string;
  /** The newest release that is known to need it. */
  seenIn?: string;
}

/** Those of several services. Each service declares its own in upstream.ts. */
export const sharedWorkarounds: Workaround[] = [
  {
    script: "audit_filter.py",
    upstream: "Many APIs have no paste pipeline for the audit filter, which also logs part of each token",
  },
  {
    script: "auth_middleware.py",
    upstream: "keystonemiddleware does not retry its own login",
    seenIn: "2026.1",
  },
  {
    script: "cache_login.py",
    upstream: "No memcached client can log in; `keystone_cache.py` and `horizon_cache.py` add that",
  },
  {
    script: "internal_keystone.py",
    upstream: "Blazar, Ceilometer and Magnum call Keystone's public endpoint",
  },
  { script: "wsgi_loader.py", upstream: "uWSGI passes chunked request bodies as empty" },
];
