package dev.covey.node.command;

import picocli.CommandLine.Command;

/** The {@code covey standby promote} command: a quorum recovery on an observer. */
@Command(
        name = "promote",
        description = {
            "Promotes this observer after all masters are lost.",
            "Without --yes, it only shows the plan. If a master is still active, use 'master swap'" + " instead."
        })
final class PromoteCommand extends RecoverCommand {}
