package dev.polyqueue.engine.function;

import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Stores the functions that clients have created. No server keeps them in memory. */
@Service
public class CreatedFunctionService {

    private final CreatedFunctionRepository functions;
    private final TransactionRunner transactions;

    CreatedFunctionService(CreatedFunctionRepository functions, TransactionRunner transactions) {
        this.functions = functions;
        this.transactions = transactions;
    }

    @Transactional(readOnly = true)
    public Optional<CreatedFunction> find(FunctionKey key) {
        return functions.findById(key).map(CreatedFunctionEntity::toFunction);
    }

    /** An account's functions in a region, in any order. */
    @Transactional(readOnly = true)
    public List<CreatedFunction> list(String account, String region) {
        return functions.findByFunctionKeyAccountAndFunctionKeyRegion(account, region).stream()
                .map(CreatedFunctionEntity::toFunction)
                .toList();
    }

    /**
     * Adds a function, or replaces the one with its key.
     *
     * @param limit how many functions the account may have in all regions. Simultaneous calls can each exceed it by one
     * @return false if the function is new and the account is at its limit
     */
    public boolean put(CreatedFunction function, int limit) {
        return transactions.call(() -> {
            boolean fits = functions.findForUpdateByFunctionKey(function.key()).isPresent()
                    || functions.countByFunctionKeyAccount(function.key().account()) < limit;
            if (fits) {
                functions.saveAndFlush(new CreatedFunctionEntity(function));
            }
            return fits;
        });
    }

    /** Returns whether the function existed. */
    public boolean delete(FunctionKey key) {
        return transactions.call(() -> {
            Optional<CreatedFunctionEntity> function = functions.findForUpdateByFunctionKey(key);
            function.ifPresent(functions::delete);
            return function.isPresent();
        });
    }
}
