import { Command, CommanderError, type ErrorOptions } from "commander";
import { exitCodes, type StackOption, UsageError } from "../command";
import { paint } from "../output";

/** Receives the command's arguments, then its options, and returns the exit code. */
type Handler = (...args: never[]) => number | Promise<number>;

/** What a command does with `--stack`, and the option's help. */
const stackUses = {
  select:
    "NAME or ORG/PROJECT/NAME. Default: the only deployed stack, else base if it is deployed, else the selected stack",
  checkCluster: "Fail unless the cluster runs this stack's cloud. Needs access to the state",
  ignore: "Has no effect on this command",
};

/** A commander command that throws and returns exit codes instead of ending the process. */
export class CliCommand extends Command {
  private exitCode: number = exitCodes.success.code;

  constructor(name?: string) {
    super(name);
    this.exitOverride()
      .helpOption("-h, --help", "Show this help")
      .configureHelp({ styleTitle: (title) => paint("bold", title) })
      // Commander would print the help of a bare command group on stderr.
      .configureOutput({ writeOut: print, writeErr: print });
  }

  override createCommand(name?: string): CliCommand {
    return new CliCommand(name);
  }

  override error(message: string, { code }: ErrorOptions = {}): never {
    const what = message.replace(/^error: /, "").replace(/\n\(Did (.*)\)$/, ", did $1");
    const mayMeanStack =
      code === "commander.excessArguments" &&
      this.options.some(({ long, description }) => long === "--stack" && description !== stackUses.ignore);
    const hint = mayMeanStack ? "to choose a stack, pass --stack NAME; see " : "";
    throw new UsageError(what, { remedy: `${hint}${this.path()} --help` });
  }

  /** Such as `genestack config explain`. */
  path(): string {
    return this.parent ? `${(this.parent as CliCommand).path()} ${this.name()}` : this.name();
  }

  /** This command and all below it. */
  tree(): CliCommand[] {
    return [this, ...this.commands.flatMap((command) => (command as CliCommand).tree())];
  }

  /** The summary also appears in the parent's help. */
  explain(summary: string, ...details: string[]): this {
    return this.summary(summary).description([`${summary}.`, ...details].join(" "));
  }

  /** Every command has this option, so that a script can pass it to all of them. */
  stackOption(use: keyof typeof stackUses = "select"): this {
    if (use === "checkCluster")
      this.hook("preAction", async () => {
        const { stack } = this.opts<StackOption>();
        if (stack !== undefined) await (await import("../update/target")).checkClusterOf(stack);
      });
    return this.option("-s, --stack <name>", stackUses[use]);
  }

  jsonOption(): this {
    return this.option("--json", "Print the result as JSON");
  }

  yesOption(): this {
    return this.option("-y, --yes", "Do not ask for confirmation");
  }

  /** An option that may be given several times, and yields a list. */
  listOption(flags: string, description: string): this {
    return this.option(flags, `${description}. Repeatable`, (value, earlier: string[] = []) => [
      ...earlier,
      value,
    ]);
  }

  /** Loads the handler only when the command runs: some take seconds to load. */
  runs(load: () => Promise<Handler>): this {
    return this.action(async (...args) => {
      this.exitCode = await (await load())(...(args as never[]));
    });
  }

  /** Runs the command that the arguments name, and returns its exit code. */
  async run(args: string[]): Promise<number> {
    // With these settings, commander throws its own error only after it has printed help or the version.
    await this.parseAsync(args, { from: "user" }).catch((error: unknown) => {
      if (!(error instanceof CommanderError)) throw error;
    });
    return Math.max(...this.tree().map(({ exitCode }) => exitCode));
  }
}

const print = (text: string): void => console.log(text.trimEnd());
