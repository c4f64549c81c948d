import { optionFiles } from "../services";
import type { Naming } from "./model";
import { textOptions } from "./option-types";

// oslo_config/cfg.py, _open_source_from_opt_group; drivers: oslo_config/sources/_uri.py, castellan/_config_driver.py
const source: Naming = {
  family: "source",
  list: ["DEFAULT", "config_source"],
  options: textOptions(
    "driver",
    "uri",
    "ca_path",
    "client_cert",
    "client_key",
    "timeout",
    "config_file",
    "mapping_file",
  ),
};

/** The namings of a file's own service. */
export const ownNamings = (file: string): Naming[] => optionFiles[file]?.namings ?? [];

/** With the one that oslo.config adds to every file. */
export const allNamings = (file: string): Naming[] => [...ownNamings(file), source];
