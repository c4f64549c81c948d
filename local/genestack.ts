import { main } from "../cli/main";
import { createCheckoutProgram } from "./commands";

/* The command `genestack` of a checkout. */
void main(createCheckoutProgram());
