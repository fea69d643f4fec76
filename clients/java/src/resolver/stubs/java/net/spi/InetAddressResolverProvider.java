package java.net.spi;

/** Declares what QueueHostResolver uses of Java 18's class, so that Java 17 can compile it. Not packaged. */
public abstract class InetAddressResolverProvider {

    public abstract String name();

    public abstract InetAddressResolver get(Configuration configuration);

    public interface Configuration {

        InetAddressResolver builtinResolver();
    }
}
