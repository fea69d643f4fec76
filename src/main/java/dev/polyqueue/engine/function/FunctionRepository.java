package dev.polyqueue.engine.function;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface FunctionRepository extends JpaRepository<FunctionEntity, FunctionKey> {

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<FunctionEntity> findForUpdateByFunctionKey(FunctionKey key);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<FunctionEntity> findForUpdateByHandlerId(UUID handlerId);
}
