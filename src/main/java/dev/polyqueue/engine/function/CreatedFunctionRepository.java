package dev.polyqueue.engine.function;

import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface CreatedFunctionRepository extends JpaRepository<CreatedFunctionEntity, FunctionKey> {

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<CreatedFunctionEntity> findForUpdateByFunctionKey(FunctionKey key);

    long countByFunctionKeyAccount(String account);

    List<CreatedFunctionEntity> findByFunctionKeyAccountAndFunctionKeyRegion(String account, String region);
}
