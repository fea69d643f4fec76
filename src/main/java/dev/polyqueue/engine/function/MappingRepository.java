package dev.polyqueue.engine.function;

import dev.polyqueue.engine.queue.QueueKey;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface MappingRepository extends JpaRepository<MappingEntity, UUID> {

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<MappingEntity> findForUpdateById(UUID id);

    Optional<MappingEntity> findByAccountAndRegionAndQueueNameAndFunctionName(
            String account, String region, String queueName, String functionName);

    default Optional<MappingEntity> find(QueueKey queue, String functionName) {
        return findByAccountAndRegionAndQueueNameAndFunctionName(
                queue.account(), queue.region(), queue.name(), functionName);
    }

    long countByAccount(String account);

    List<MappingEntity> findByAccountAndRegionOrderById(String account, String region);

    List<MappingEntity> findByAccountAndRegionAndFunctionName(String account, String region, String functionName);

    List<MappingEntity> findByAccountAndRegionAndQueueName(String account, String region, String queueName);
}
