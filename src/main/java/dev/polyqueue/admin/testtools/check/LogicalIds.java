package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the logical IDs in an account's templates to physical names. */
record LogicalIds(List<TemplateResource> resources) {

    /** @throws InvalidRequestException if the ID fits resources of several stacks, or several of the CDK's hashes */
    Optional<TemplateResource> find(String id, Kind... kinds) {
        List<TemplateResource> found = of(kinds)
                .filter(each ->
                        each.logicalId().equals(id) || each.qualifiedId().equals(id))
                .toList();
        if (!found.isEmpty() && found.getFirst().stack().isEmpty()) {
            return Optional.of(
                    found.getFirst()); // it has no longer ID, and a test's template comes before the server's
        }
        if (found.isEmpty()) {
            found = of(kinds).filter(each -> each.aliases().contains(id)).toList();
        }
        List<String> ids =
                found.stream().map(TemplateResource::qualifiedId).distinct().toList();
        if (ids.size() > 1) {
            throw new InvalidRequestException(
                    id + " is short for " + FailureTexts.list(ids) + ". Use one of these logical IDs");
        }
        return found.stream().findFirst();
    }

    /** The physical name that belongs to a logical ID. Any other text is returned as it is. */
    @Nullable
    String nameOf(@Nullable String id, Kind... kinds) {
        return id == null ? null : find(id, kinds).map(TemplateResource::name).orElse(id);
    }

    /** The timeout in seconds of the function with this physical name; null if no template declares it. */
    @Nullable
    Integer timeoutOf(String function) {
        return function(function).map(TemplateResource::timeoutSeconds).orElse(null);
    }

    /** The logical ID of the function with this physical name, or that name if no template declares it. */
    String idOfFunction(String name) {
        return function(name).map(TemplateResource::qualifiedId).orElse(name);
    }

    private Optional<TemplateResource> function(String name) {
        return of(Kind.FUNCTION).filter(each -> each.name().equals(name)).findFirst();
    }

    /** The logical IDs in their shortest form, for suggestions. */
    List<String> all(Kind kind) {
        return of(kind).map(TemplateResource::shortId).distinct().toList();
    }

    Stream<TemplateResource> of(Kind... kinds) {
        return resources.stream().filter(each -> List.of(kinds).contains(each.kind()));
    }
}
