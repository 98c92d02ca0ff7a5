package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Gives a pulled image the name that it was pulled under, as {@code docker pull} moves a tag. Instances and clusters
 * refer to images by id, so none of them changes.
 *
 * @param image id of an image whose files have all arrived
 */
record TagImage(String image, ImagePull pull, PulledImage.ImageDeclarations declares) implements Command {
    @Override
    public Kind kind() {
        return GuestKinds.IMAGE;
    }

    @Override
    public String verb() {
        return "tag";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var pulled = context.resources().require(GuestKinds.IMAGE, image);
        TransactionBuilder builder = context.newTransaction();
        var earlier =
                pull.holder(context.resources()).filter(holder -> !holder.id().equals(image));
        if (earlier.isPresent()) {
            // One transaction cannot both free a name and take it.
            var old = earlier.get();
            String name = pull.versionName(old.spec().digest());
            return CommandPlan.of(
                            builder.update(old, old.meta().named(name).next(), old.spec()), old.key(), "name " + name)
                    .partial();
        }
        ImageSpec spec = pulled.spec()
                .with(pull.result(pulled.spec().layers()).declaring(declares))
                .asUploaded();
        if (!pulled.name().equals(pull.name()) || !spec.equals(pulled.spec())) {
            builder.update(pulled, pulled.meta().named(pull.name()).next(), spec);
        }
        return CommandPlan.of(builder, pulled.key(), "name " + pull.name());
    }
}
