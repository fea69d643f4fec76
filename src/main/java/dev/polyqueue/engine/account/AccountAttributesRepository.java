package dev.polyqueue.engine.account;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface AccountAttributesRepository extends JpaRepository<AccountAttributesEntity, Account> {

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<AccountAttributesEntity> findForUpdateByAccount(Account account);
}
