import { X509Certificate } from "node:crypto";
import { readersOf } from "../../live/secret-references";
import { defineCheck, type Finding, warning } from "../../live/check";

const fortnight = 14 * 86_400_000;

export const validCertificates = defineCheck({
  id: "certificates",
  ensures: "No certificate is pending or about to expire",
  needs: ["certificates", "pendingCertificates", "servedSecrets", "workloads", "daemonSets"],
  run({ certificates, pendingCertificates, servedSecrets, workloads, daemonSets }) {
    const isUsed = (secret: string): boolean =>
      servedSecrets.includes(secret) || readersOf(secret, [...workloads, ...daemonSets]).length > 0;
    return [
      ...Object.entries(pendingCertificates).map(([name, reason]) =>
        warning(
          `the certificate ${name} is not issued: ${reason}`,
          `kubectl describe certificate -n openstack ${name}`,
        ),
      ),
      ...Object.entries(certificates).flatMap(([secret, pem]) =>
        isUsed(secret) ? expiryOf(secret, pem) : [],
      ),
    ];
  },
});

function expiryOf(secret: string, pem: string): Finding[] {
  const remedy = "replace it, or find out why cert-manager does not renew it; see docs/configure/tls.md";
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(pem);
  } catch {
    return [warning(`the certificate in the Secret ${secret} cannot be read`, remedy)];
  }
  const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
  // cert-manager renews a certificate when a third of its lifetime is left.
  if (to - Date.now() > Math.min(fortnight, (to - from) / 4)) return [];
  const verb = to < Date.now() ? "expired" : "expires";
  return [warning(`the certificate in the Secret ${secret} ${verb} on ${certificate.validTo}`, remedy)];
}
