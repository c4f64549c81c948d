import { mebibytes } from "../../infrastructure/resources";
import type { VolumeValues } from "../../service/values";

export const defaultUploadSize = "16Gi";

/** Django keeps a whole upload on the node's disk, until Glance has received it. */
export const uploadFolder = "/var/lib/uploads";

/** Room for four uploads of the largest size. Beyond that, the kubelet evicts the pod. */
export const uploadVolume = (size: string): VolumeValues => ({
  path: uploadFolder,
  sizeLimit: `${4 * mebibytes(size)}Mi`,
});

/** A uWSGI option. Django reads no more than the Content-Length. */
export const refuseLargerUploads = (size: string): string =>
  `--route-if=ishigher:\${CONTENT_LENGTH};${mebibytes(size) * 2 ** 20} return:413`;
