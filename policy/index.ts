import { PolicyPack } from "@pulumi/policy";
import { policies } from "./policies";

new PolicyPack("genestack", { enforcementLevel: "mandatory", policies });
