package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.workrequest.DeletedResourceListing.Entry;
import dev.polyqueue.engine.workrequest.DeletedResourceListing.Position;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Uses SQL, because a listing's order and filters vary, and each combination should use its own index. */
@Repository
class DeletedResourceRepository {

    /** A queue file can create a deleted resource again, with the same ID. */
    private static final String PUT = """
            INSERT INTO deleted_resource (account, kind, id, queue_ocid, region, owner, name, created_at, deleted_at,
                                          work_request_id, last_state)
            VALUES (:account, :kind, :id, :queueId, :region, :owner, :name, :createdAt, :deletedAt, :request, :state)
            ON CONFLICT (account, kind, id) DO UPDATE
            SET queue_ocid = excluded.queue_ocid, region = excluded.region, owner = excluded.owner,
                name = excluded.name, created_at = excluded.created_at, deleted_at = excluded.deleted_at,
                work_request_id = excluded.work_request_id, last_state = excluded.last_state
            """;

    private static final String FROM = """
            FROM deleted_resource WHERE account = :account AND kind = :kind AND deleted_at > :since
            """;

    private final JdbcClient jdbc;

    DeletedResourceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void put(WorkRequest deletion, DeletedResource resource) {
        jdbc.sql(PUT)
                .param("account", deletion.account())
                .param("kind", resource.kind().name())
                .param("id", resource.id())
                .param("queueId", resource.queueId())
                .param("region", resource.region())
                .param("owner", resource.owner())
                .param("name", bytes(resource.name()))
                .param("createdAt", resource.createdAt())
                .param("deletedAt", deletion.acceptedAt())
                .param("request", deletion.id())
                .param("state", resource.lastState())
                .update();
    }

    Optional<String> lastState(String account, DeletedResource.Kind kind, String id, long deletedAfter) {
        return select("last_state", " AND id = :id", account, kind, deletedAfter)
                .param("id", id)
                .query(String.class)
                .optional();
    }

    List<String> lastStates(DeletedResourceListing listing, List<String> ids) {
        return select("last_state", " AND id IN (:ids)", listing.account(), listing.kind(), listing.deletedAfter())
                .param("ids", ids)
                .query((row, _) -> row.getString("last_state"))
                .list();
    }

    List<Entry> list(DeletedResourceListing listing) {
        Map<String, Object> values = new LinkedHashMap<>();
        Optional.ofNullable(listing.region()).ifPresent(region -> values.put("region", region));
        Optional.ofNullable(listing.queueId()).ifPresent(queueId -> values.put("queue_ocid", queueId));
        Optional.ofNullable(listing.owner()).ifPresent(owner -> values.put("owner", owner));
        Optional.ofNullable(listing.name()).ifPresent(name -> values.put("name", bytes(name)));
        StringBuilder rest = new StringBuilder();
        values.keySet().forEach(column -> rest.append(" AND %1$s = :%1$s".formatted(column)));
        String key = listing.byName() ? "name" : "created_at";
        Position after = listing.after();
        if (after != null) {
            rest.append(" AND %1$s %2$s= :key AND (%1$s <> :key OR id > :id)"
                    .formatted(key, listing.ascending() ? ">" : "<"));
            values.put("key", listing.byName() ? bytes(after.key()) : Long.valueOf(after.key()));
            values.put("id", after.id());
        }
        rest.append(" ORDER BY %s %s, id LIMIT :limit".formatted(key, listing.ascending() ? "ASC" : "DESC"));
        String columns = "id, name, created_at";
        return select(columns, rest.toString(), listing.account(), listing.kind(), listing.deletedAfter())
                .params(values)
                .param("limit", listing.limit())
                .query((row, _) -> {
                    String name = new String(row.getBytes("name"), StandardCharsets.UTF_8);
                    String position = listing.byName() ? name : row.getString("created_at");
                    return new Entry(name, new Position(position, row.getString("id")));
                })
                .list();
    }

    private StatementSpec select(
            String columns, String rest, String account, DeletedResource.Kind kind, long deletedAfter) {
        return jdbc.sql("SELECT " + columns + " " + FROM + rest)
                .param("account", account)
                .param("kind", kind.name())
                .param("since", deletedAfter);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
