package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Faults that hit consumers which already wait, and tests that wait for faults. */
@Slow
class AwaitedFaultsIT {

    @AutoClose("shutdownNow")
    private final ExecutorService consumers = Executors.newCachedThreadPool();

    private final TestAccount account = TestAccount.shared();
    private final String orders = account.createQueue("orders");

    @Test
    void anErrorHitsAWaitingPollInEachApiAndCostsNoDelivery() {
        try (CreatedAccount clients = CreatedAccount.with("""
                sqs: {queues: [{name: jobs}]}
                oci: {queues: [{displayName: jobs, compartmentId: tests}]}
                mns: {queues: [{name: jobs}]}
                """)) {
            TestAccount own = clients.tools;
            TestQueue oci = new TestQueue(clients.oci, clients.ocid("jobs"));
            List<Future<?>> polls = List.of(
                    consumers.submit(() -> poll(own, clients.url("jobs"))),
                    consumers.submit(() -> oci.get(request -> request.timeoutInSeconds(30))),
                    consumers.submit(() -> clients.mns.getQueueRef("jobs").popMessage(30)));
            awaitPolls(own, 3);

            String id = own.inject("{'queue':'jobs','error':true,'times':3}");
            own.send(clients.url("jobs"), "one");
            clients.put(oci.id(), "one");
            clients.sendToMns("jobs", "one");

            assertThat(own.get("faults/" + id + "?hits=3&wait=30s").status()).isEqualTo(200);
            assertThat(own.requests("outcome=failed&fault=" + id)).hasSize(3);
            polls.forEach(poll -> assertThatThrownBy(poll::get).hasMessageContaining("requested by a test"));
            assertThat(own.get("events").at("/events").findValuesAsString("type"))
                    .containsExactly("sent", "sent", "sent");
        }
    }

    @Test
    void onlyTheRequestedNumberOfPollsAreHit() throws Exception {
        Future<List<Message>> first = beginPoll(1);
        Future<List<Message>> second = beginPoll(2);

        account.inject("{'action':'ReceiveMessage','error':true}");
        account.send(orders, "one");

        assertThatThrownBy(first::get).hasCauseInstanceOf(SqsException.class);
        assertThat(second.get()).extracting(Message::body).containsExactly("one");
    }

    @Test
    void aWaitingPollLosesItsResponse() {
        beginPoll(1);
        String id = account.inject("{'action':'ReceiveMessage','drop':'after-commit'}");
        assertThat(failure(account.get("faults/" + id + "?hits=1"), 408)).contains("long poll is still in progress");

        account.send(orders, "one");

        assertThat(account.get("faults/" + id + "?wait=30s").status()).isEqualTo(200);
        assertThat(account.requests("outcome=dropped"))
                .extracting(request -> BatchFaultsIT.text(request, "action", "status", "entries", "fault"))
                .containsExactly("ReceiveMessage 0 1 " + id);
        account.sqs.deleteQueue(request -> request.queueUrl(orders)); // ends the poll that the SDK has repeated
    }

    @Test
    void faultsDoNotReachBeyondAResetThroughRequestsThatTheyHaveHit() throws Exception {
        Future<List<Message>> hitWhileWaiting = beginPoll(1);
        account.inject("{'action':'ReceiveMessage','drop':'after-commit','times':2}");
        Future<List<Message>> hitAtItsStart = beginPoll(2);
        String delay = account.inject("{'action':'ListQueues','delay':'10m'}");
        Future<?> delayed = consumers.submit(() -> account.sqs.listQueues());
        await().until(() -> account.get("faults/" + delay).at("/hits").intValue() == 1);

        account.post("reset", "");
        account.send(orders, "one");
        account.send(orders, "two");

        assertThat(hitWhileWaiting.get()).hasSize(1);
        assertThat(hitAtItsStart.get()).hasSize(1);
        assertThat(delayed.get()).isNotNull();
        assertThat(account.requests("outcome=dropped")).isEmpty();
    }

    @Test
    void aHitOnMessagesCanAlsoBeAwaited() {
        String id = account.inject("{'queue':'orders','duplicate':true}");
        CompletableFuture<Reply> hit = account.begin("GET", "faults/" + id + "?wait=30s", "");

        account.send(orders, "one");
        account.receive(orders);

        assertThat(hit.join().at("/hits").intValue()).isEqualTo(1);
        assertThat(account.requests("fault=" + id))
                .extracting(request -> BatchFaultsIT.text(request, "action", "outcome"))
                .containsExactly("ReceiveMessage succeeded");
        assertThat(account.post("faults/verify", "").status()).isEqualTo(204);
    }

    /** With competing consumers, a release and the next receive often share a commit. */
    @Test
    void aPendingDuplicateDoesNotReorderTheEventsOfOtherQueues() throws Exception {
        account.inject("{'queue':'orders','duplicate':true}");
        account.send(orders, "duplicated");
        account.receive(orders);
        String jobs = account.createQueue("jobs");
        account.send(jobs, "contested");
        int rounds = 40;
        AtomicInteger receives = new AtomicInteger();
        Callable<Void> consumer = () -> {
            while (receives.get() < rounds) {
                for (Message message : account.receive(jobs)) {
                    if (receives.incrementAndGet() < rounds) {
                        account.sqs.changeMessageVisibility(change -> change.queueUrl(jobs)
                                .receiptHandle(message.receiptHandle())
                                .visibilityTimeout(0));
                    }
                }
            }
            return null;
        };

        for (Future<Void> finished : consumers.invokeAll(Collections.nCopies(6, consumer), 2, TimeUnit.MINUTES)) {
            finished.get();
        }

        assertThat(String.join(
                        " ", account.get("events?queue=jobs").at("/events").findValuesAsString("type")))
                .isEqualTo("sent received" + " released received".repeat(rounds - 1));
    }

    @Test
    void aFaultThatDoesNotHitSaysWhatCameInstead() {
        account.send(orders, "too early");
        String id = account.inject("{'action':'SendMessage','queue':'orders','error':true}");
        account.receive(orders);
        account.receive(orders);

        assertThat(failure(account.get("faults/" + id + "?wait=0.1"), 408))
                .startsWith(
                        "Expected fault " + id + " (error on SendMessage, queue orders) to hit a request within 100 ms,"
                                + " but it hit none. Since it was added, these requests arrived instead: ReceiveMessage on orders"
                                + " (2 times). SendMessage on orders arrived before the fault was added. Add the fault first.\n")
                .containsPattern("/console/#/tail\\?account=" + account.number + "&after=\\d+$");
        assertThat(failure(account.get("faults/" + id + "?hits=2"), 400)).contains("can hit only 1 request.");
        assertThat(TestAccount.shared().get("faults/" + id).status()).isEqualTo(404);
    }

    @Test
    void everyFaultMustHaveHitSinceTheReset() {
        String first = account.inject("{'action':'SendMessage','error':true}");
        account.inject("{'action':'SendMessage','drop':'before'}");
        account.inject("{'queue':'order','error':true}");
        String expired = account.inject("{'action':'PurgeQueue','error':true,'expiresIn':'1ms'}");
        account.inject("{'action':'DeleteQueue','error':true,'probability':0.5,'seed':1}");
        account.request("DELETE", "faults/" + account.inject("{'action':'TagQueue','error':true}"), "");
        assertThatThrownBy(() -> account.send(orders, "one")).isInstanceOf(SqsException.class);
        await().until(() ->
                !account.get("faults").at("/faults").findValuesAsString("id").contains(expired));

        assertThat(failure(account.post("faults/verify", ""), 409))
                .contains(
                        "(dropped request on SendMessage), but it never hit a request. SendMessage on orders arrived, but fault "
                                + first + " hit it first.")
                .contains("There is no queue named order in account " + account.number + ". Did you mean orders?")
                .contains("It expired after 1ms.")
                .doesNotContain("DeleteQueue", "TagQueue");

        account.post("reset", "");
        assertThat(account.post("faults/verify", "").status()).isEqualTo(204);
    }

    static String failure(Reply reply, int status) {
        assertThat(reply.status()).as("%s", reply).isEqualTo(status);
        return reply.at("/detail").stringValue();
    }

    /** @param polls how many there are with this one */
    private Future<List<Message>> beginPoll(int polls) {
        Future<List<Message>> messages = consumers.submit(() -> poll(account, orders));
        awaitPolls(account, polls);
        return messages;
    }

    private static List<Message> poll(TestAccount account, String queue) {
        return account.sqs
                .receiveMessage(request -> request.queueUrl(queue).waitTimeSeconds(20))
                .messages();
    }

    /** Returns when so many receives have looked for messages in vain, and wait. */
    private static void awaitPolls(TestAccount account, int polls) {
        await().until(() -> TestServer.shared()
                        .bean(RequestJournal.class)
                        .polledQueues(Set.of(account.number))
                        .size()
                == polls);
        TestServer.shared().bean(ReceiverRegistry.class).serve(account.number).join();
    }

    @Test
    void aCheckAndAResetWaitForARequestThatAFaultHasDelayed() throws Exception {
        String id = account.inject("{'action':'SendMessage','delay':'1s'}");
        Future<?> first = consumers.submit(() -> account.send(orders, "late"));
        await().until(() -> account.get("faults/" + id).at("/hits").intValue() == 1);
        assertThat(failure(account.get("events?queue=orders&exactly=0&settle=60s"), 409))
                .contains("but found 1");
        first.get();

        account.inject("{'action':'SendMessage','delay':'10m'}");
        Future<?> second = consumers.submit(() -> account.send(orders, "held"));
        await().until(() ->
                TestServer.shared().bean(FaultRegistry.class).countDelayedRequests(Set.of(account.number)) == 1);
        account.post("reset?wait=60s", "");
        second.get();

        assertThat(account.receive(orders)).isEmpty();
    }

    @Test
    void verifyingLetsTheConsumerFinish() {
        account.inject("{'action':'DeleteMessage','error':true}");
        account.send(orders, "one");
        Message message = account.receive(orders).get(0);

        CompletableFuture<Reply> verified = account.begin("POST", "faults/verify", "");
        await().until(() ->
                verified.isDone() || TestServer.shared().bean(History.class).hasListeners(account.number));
        assertThatThrownBy(() -> account.delete(orders, message)).isInstanceOf(SqsException.class);

        assertThat(verified.join().status()).isEqualTo(204);
    }
}
