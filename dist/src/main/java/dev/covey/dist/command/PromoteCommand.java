package dev.covey.dist.command;

import picocli.CommandLine.Command;

/** A recovery on an observer, which is what it is there for. */
@Command(
        name = "promote",
        description = {
            "Promotes this observer after all masters are lost.",
            "Without --yes, it only shows the plan. If a master is still active, use 'master swap'"
                    + " instead."
        })
final class PromoteCommand extends RecoverCommand {}
