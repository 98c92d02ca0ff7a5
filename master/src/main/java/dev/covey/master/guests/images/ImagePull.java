package dev.covey.master.guests.images;

import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * A checked request to pull an image. An operation keeps it in the parameter {@link #PARAMETER} until the image is in
 * use.
 *
 * @param name the name that the image gets
 * @param reference with a tag or a digest
 * @param login id of the secret with the registry's user and password; empty for none
 * @param node id of the worker that pulls; empty for any
 * @param automatic whether the image is pulled only because a cluster names its reference
 * @param role that of the caller, which decides whether the registry may have a private address
 */
public record ImagePull(String name, String reference, String login, String node, boolean automatic, AccessRole role) {
    /** No image is pruned while an unfinished operation has this parameter. */
    public static final String PARAMETER = "pull";

    private static final int SHORT_DIGEST = 12;

    /** Returns the pull of a reference that a cluster names. The login is a secret's name or id, or empty. */
    public static ImagePull ofReference(String reference, String login, CommandContext context) {
        OutboundPolicy.checkField("image", reference);
        return checked(shortened(reference, DisplayNames.MAX_LENGTH), reference, login, "", true, context);
    }

    /** Resolves the names in a request. Throws if the caller may not pull, or if an imported image has the name. */
    static ImagePull checked(
            String name, String reference, String login, String node, boolean automatic, CommandContext context) {
        Resources resources = context.resources();
        FieldChecks.name("name", name);
        context.actor().require(TokenScope.Verb.CREATE, GuestKinds.IMAGE.plural());
        var pull = new ImagePull(
                DisplayNames.normalized(name),
                new ImageReference(reference).text(),
                loginId(login, resources),
                node.isEmpty() ? "" : resources.find(CoreKinds.NODE, node).id(),
                automatic,
                context.actor().permission());
        if (pull.holder(resources).isPresent() && !automatic) {
            context.actor().require(TokenScope.Verb.UPDATE, GuestKinds.IMAGE.plural());
        }
        return pull;
    }

    private static String loginId(String login, Resources resources) {
        if (login.isEmpty()) {
            return "";
        }
        var secret = SecretBindings.find(resources, "login", login);
        FieldChecks.require(
                !secret.spec().user().isEmpty(),
                "login",
                "must be a secret with a user name. Set one with 'covey secret update --user'.");
        return secret.id();
    }

    /** Returns the image that has the name now. Throws unless an earlier pull has given it that name. */
    public Optional<Resource<ImageSpec, NoStatus>> holder(Resources resources) {
        var holder = resources.named(GuestKinds.IMAGE, name);
        if (holder.filter(image -> !isOfThisName(image.spec())).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(GuestKinds.IMAGE, name));
        }
        return holder;
    }

    /** Returns the image with this digest that was pulled under the same name. */
    Optional<Resource<ImageSpec, NoStatus>> version(Resources resources, String digest) {
        return resources.list(GuestKinds.IMAGE).stream()
                .filter(image ->
                        isOfThisName(image.spec()) && image.spec().digest().equals(digest))
                .findFirst();
    }

    private boolean isOfThisName(ImageSpec image) {
        return image.pulled().filter(pulled -> pulled.name().equals(name)).isPresent();
    }

    /** Returns whether an image is from the same repository, and so probably shares layers with the new one. */
    boolean isRelatedTo(ImageSpec image) {
        return image.pulled()
                .filter(pulled -> new ImageReference(pulled.reference())
                        .repository()
                        .equals(new ImageReference(reference).repository()))
                .isPresent();
    }

    /** Returns what a version is called while it does not hold the name, such as {@code web@0123456789ab}. */
    String versionName(String digest) {
        return shortened(name, DisplayNames.MAX_LENGTH - SHORT_DIGEST - 1) + "@" + digest.substring(0, SHORT_DIGEST);
    }

    /** Returns the record of this pull for an image with these layers. */
    PulledImage result(List<ImageBlob> layers) {
        return new PulledImage(name, reference, login, automatic, layers);
    }

    /** A hash keeps long names distinct. */
    private static String shortened(String text, int length) {
        return text.length() <= length
                ? text
                : DisplayNames.prefix(text, length - SHORT_DIGEST - 1) + "~"
                        + Sha256Digests.hex(text).substring(0, SHORT_DIGEST);
    }
}
