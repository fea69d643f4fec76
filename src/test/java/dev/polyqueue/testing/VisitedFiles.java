package dev.polyqueue.testing;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;

/**
 * Lists the source files whose code a warm {@code SendMessage} runs, in the order of their first use, as a measure of how much someone has to open who
 * follows it. A Java agent, started by {@code scripts/files-of-a-request.sh}.
 */
public final class VisitedFiles implements ClassFileTransformer {

    private static final String OURS = "dev/polyqueue/";
    private static final String TESTS = "dev/polyqueue/testing/";
    private static final int WARM = 20;
    private static final Set<String> VISITED = Collections.synchronizedSet(new LinkedHashSet<>());
    private static final HttpClient CLIENT = HttpClient.newHttpClient(); // one connection for all requests

    private VisitedFiles() {}

    public static void premain(String arguments, Instrumentation instrumentation) {
        instrumentation.addTransformer(new VisitedFiles());
    }

    /** Called at the beginning of every method. */
    public static void visit(String type) {
        // The thread that listens to other servers runs no request, but wakes up so often that it is in every sample
        if (!Thread.currentThread().getName().equals("listen")) {
            VISITED.add(type);
        }
    }

    public static void main(String[] args) throws Exception {
        String url = TestServer.start("polyqueue.test-tools=false").url();
        call(url, "CreateQueue", "{\"QueueName\":\"q\"}");
        Set<String> always = null;
        for (int i = 0; i < WARM; i++) { // what is in each of them is no work in the background
            VISITED.clear();
            for (int sent = 0; sent < 2; sent++) { // the second waits for what the first does after its response
                call(url, "SendMessage", "{\"QueueUrl\":\"q\",\"MessageBody\":\"hello\"}");
            }
            Set<String> files = new LinkedHashSet<>();
            synchronized (VISITED) {
                VISITED.forEach(type -> files.add(type.replaceAll("\\$.*", "")));
            }
            if (always == null) {
                always = files;
            }
            always.retainAll(files);
        }
        always.forEach(System.out::println);
        System.out.println(always.size() + " files");
        System.exit(0);
    }

    private static void call(String url, String action, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .POST(BodyPublishers.ofString(body))
                .build();
        if (CLIENT.send(request, BodyHandlers.discarding()).statusCode() != 200) {
            throw new IllegalStateException(action + " failed");
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> type, ProtectionDomain domain, byte[] code) {
        if (name == null || !name.startsWith(OURS) || name.startsWith(TESTS)) {
            return null;
        }
        ClassReader reader = new ClassReader(code);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new Visitor(writer, name), 0);
        return writer.toByteArray();
    }

    private static final class Visitor extends ClassVisitor {

        private final String type;

        Visitor(ClassVisitor next, String type) {
            super(Opcodes.ASM9, next);
            this.type = type;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String form, String signature, String[] thrown) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, form, signature, thrown)) {
                @Override
                public void visitCode() {
                    super.visitCode();
                    super.visitLdcInsn(type);
                    super.visitMethodInsn(
                            Opcodes.INVOKESTATIC, TESTS + "VisitedFiles", "visit", "(Ljava/lang/String;)V", false);
                }

                @Override
                public void visitMaxs(int stack, int locals) {
                    super.visitMaxs(Math.max(stack, 1), locals);
                }
            };
        }
    }
}
