package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DetailsReader;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ApiSettings;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Reads the section {@code oci}: queues with their consumer groups, named as in the API. */
public final class OciSection implements ApiSection {

    private static final String KEY = "oci";
    private static final String QUEUES = "queues";

    /** Files are read before Spring's validator exists. */
    private final Supplier<Validator> validator =
            SingletonSupplier.of(() -> Validation.buildDefaultValidatorFactory().getValidator());

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine) {
        return id -> engine.beans().getBean(OciProvisioner.class).titleIfExists(id);
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        String owner = Objects.requireNonNullElse(account, Tenancies.DEFAULT_ACCOUNT);
        return new FileEntry()
                .putEntries(
                        QUEUES, new QueueWriter(engine.queues(), engine.clocks().now(owner)).write(owner));
    }

    @Override
    public Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems) {
        String account = accounts.accountFor(Tenancies.DEFAULT_ACCOUNT, true);
        if (account == null) {
            return new OciDeclarations(Tenancies.DEFAULT_ACCOUNT, List.of());
        }
        String region = apis.get(OciSettings.PREFIX, OciSettings.class).region();
        return new OciDeclarations(account, queues(parts, new DetailsReader(validator.get()), region, problems));
    }

    private static List<DeclaredQueue> queues(
            List<Value> parts, DetailsReader details, String region, Problems problems) {
        QueueReader reader = new QueueReader(details, region, problems);
        Map<Ocid, DeclaredQueue> queues = new LinkedHashMap<>();
        for (Value part : parts) {
            Section section = new Section(part, KEY, List.of(ResourceAttributes.COMPARTMENT, QUEUES), problems);
            String compartment = defaultCompartment(section, details, problems);
            for (Value value : section.items(QUEUES)) {
                DeclaredQueue queue = reader.read(value, compartment);
                if (queue != null) {
                    String what = "the queue " + queue.details().displayName() + " in this compartment";
                    problems.addUnique(queues, queue.ocid(), queue, what);
                }
            }
        }
        return List.copyOf(queues.values());
    }

    /** An invalid one is reported once, and replaced so that the queues do not repeat it. */
    private static @Nullable String defaultCompartment(Section section, DetailsReader details, Problems problems) {
        String compartment = section.text(ResourceAttributes.COMPARTMENT);
        if (compartment == null) {
            return null;
        }
        CreateQueueDetails valid = problems.check(
                section.location(ResourceAttributes.COMPARTMENT),
                OciException.class,
                () -> details.readPart(Map.of(ResourceAttributes.COMPARTMENT, compartment), CreateQueueDetails.class));
        return valid == null ? "any" : compartment;
    }

    private record OciDeclarations(String account, List<DeclaredQueue> queues) implements Declarations {

        @Override
        public Stream<Declared> objects() {
            return queues.stream().flatMap(queue -> Stream.concat(Stream.of(queue), queue.consumerGroups().stream()));
        }

        @Override
        public void check(FileCheck check) {
            check.service(OciProvisioner.class).ifPresent(provisioner -> {
                OciProvisioner.Finder finder = provisioner.finder(account);
                queues.forEach(queue -> check.problems()
                        .check(
                                queue.location(),
                                OciException.class,
                                () -> provisioner.check(finder, queue, check.editsOf(queue))));
            });
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            OciProvisioner provisioner = engine.beans().getBean(OciProvisioner.class);
            OciProvisioner.Finder finder = provisioner.finder(account);
            queues.forEach(queue -> problems.check(
                    queue.location(),
                    OciException.class,
                    () -> provisioner.apply(account, finder, queue, engine, reconciler)));
        }
    }
}
