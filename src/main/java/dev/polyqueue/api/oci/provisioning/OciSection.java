package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DetailsReader;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DialectSection;
import dev.polyqueue.provisioning.Report;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The section {@code oci} of a file: queues with their consumer groups, in the terms of the API. */
public final class OciSection implements DialectSection {

    private static final String KEY = "oci";
    private static final String QUEUES = "queues";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public Declarations read(List<Value> parts, Environment environment, Problems problems) {
        if (parts.isEmpty()) {
            return new OciDeclarations(List.of());
        }
        String region = Binder.get(environment)
                .bindOrCreate(OciSettings.PREFIX, OciSettings.class)
                .region();
        // Files are read before there are beans.
        try (ValidatorFactory validation = Validation.buildDefaultValidatorFactory()) {
            return new OciDeclarations(queues(parts, new DetailsReader(validation.getValidator()), region, problems));
        }
    }

    private static List<DeclaredQueue> queues(
            List<Value> parts, DetailsReader details, String region, Problems problems) {
        QueueReader reader = new QueueReader(details, region, problems);
        Map<Ocid, DeclaredQueue> queues = new LinkedHashMap<>();
        for (Value part : parts) {
            Section section = new Section(part, KEY, List.of(ResourceAttributes.COMPARTMENT, QUEUES), problems);
            String compartment = section.text(ResourceAttributes.COMPARTMENT);
            if (compartment != null) {
                problems.check(
                        section.location(ResourceAttributes.COMPARTMENT),
                        OciException.class,
                        () -> details.readPart(
                                Map.of(ResourceAttributes.COMPARTMENT, compartment), CreateQueueDetails.class));
            }
            for (Value value : section.items(QUEUES)) {
                DeclaredQueue queue = reader.read(value, compartment);
                if (queue != null) {
                    String what = "the queue " + queue.details().displayName() + " of this compartment";
                    problems.addUnique(queues, queue.ocid(), queue, what);
                }
            }
        }
        return List.copyOf(queues.values());
    }

    private record OciDeclarations(List<DeclaredQueue> queues) implements Declarations {

        @Override
        public void check(EngineServices engine, Problems problems) {
            OciProvisioner provisioner = engine.beans().getBean(OciProvisioner.class);
            queues.forEach(
                    queue -> problems.check(queue.location(), OciException.class, () -> provisioner.check(queue)));
        }

        @Override
        public void apply(EngineServices engine, Report report, Problems problems) {
            OciProvisioner provisioner = engine.beans().getBean(OciProvisioner.class);
            queues.forEach(queue ->
                    problems.check(queue.location(), OciException.class, () -> provisioner.apply(queue, report)));
        }
    }
}
