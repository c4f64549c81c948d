import { connect, type PeerCertificate } from "node:tls";
import { run } from "../../lib/run";

/**
 * A certificate that vouches for itself, as PEM, for two days.
 *
 * @param name `DNS:host` or `IP:address`
 * @param keyFile where its key goes; by default nobody gets it
 */
export function selfSigned(name: string, keyFile = "/dev/null"): Promise<string> {
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", keyFile];
  const subject = ["-subj", "/CN=self-signed", "-addext", `subjectAltName=${name}`];
  return run("openssl", ["req", "-x509", "-days", "2", ...key, ...subject]);
}

/** The certificate that a host shows, whoever vouches for it. */
export const certificateOf = (host: string): Promise<PeerCertificate> =>
  new Promise((done, fail) => {
    const socket = connect({ host, port: 443, servername: host, rejectUnauthorized: false }, () => {
      done(socket.getPeerCertificate());
      socket.end();
    }).on("error", fail);
  });
