<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>dev.polyqueue</groupId>
  <artifactId>polyqueue-junit</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <name>Polyqueue for JUnit</name>
  <description>One annotation to test applications that use Amazon SQS and SNS, OCI Queue or Alibaba Cloud MNS against Polyqueue</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- scripts/release.sh sets repository.url -->
  <url>${repository.url}</url>
  <scm>
    <url>${repository.url}</url>
    <connection>scm:git:${repository.url}.git</connection>
  </scm>
  <developers>
    <developer>
      <name>The Polyqueue contributors</name>
      <url>${repository.url}</url>
    </developer>
  </developers>

  <properties>
    <java.version>25</java.version>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <spring-cloud-aws.version>4.1.0</spring-cloud-aws.version>
    <aws.sdk.v1.version>1.12.797</aws.sdk.v1.version>
    <aws.lambda.core.version>1.4.1</aws.lambda.core.version>
    <aws.lambda.events.version>3.17.0</aws.lambda.events.version>
    <!-- as in the server's tests, which say why these two are behind -->
    <oci.sdk.version>3.77.2</oci.sdk.version>
    <oci.sdk.bundle.version>3.86.1</oci.sdk.bundle.version>
    <javax.ws.rs.version>2.1.1</javax.ws.rs.version>
    <mns.sdk.version>2.0.0</mns.sdk.version>
  </properties>

  <!-- Its tests need a server, so they are part of the server's build -->
  <dependencies>
    <!-- Not Jackson, whose presence and version change how applications behave -->
    <dependency>
      <groupId>com.grack</groupId>
      <artifactId>nanojson</artifactId>
      <version>1.10</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>

    <!-- The rest is used only if the tests have it -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-testcontainers</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-starter-sqs</artifactId>
      <version>${spring-cloud-aws.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-starter-sns</artifactId>
      <version>${spring-cloud-aws.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-java-sdk-core</artifactId>
      <version>${aws.sdk.v1.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-lambda-java-core</artifactId>
      <version>${aws.lambda.core.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-lambda-java-events</artifactId>
      <version>${aws.lambda.events.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-queue</artifactId>
      <version>${oci.sdk.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- These two have the types with which version 2 of OCI's SDK calls OciRequestGuard -->
    <dependency>
      <groupId>javax.ws.rs</groupId>
      <artifactId>javax.ws.rs-api</artifactId>
      <version>${javax.ws.rs.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-shaded-full</artifactId>
      <version>${oci.sdk.bundle.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.aliyun.mns</groupId>
      <artifactId>aliyun-sdk-mns</artifactId>
      <version>${mns.sdk.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Adds NullAway and the style checks. The others run in the server's build, which compiles this code too -->
    <profile>
      <id>ci</id>
      <properties>
        <!-- exempt until it passes. Add no other file -->
        <nullaway.exempt>junit/PolyqueueTestListener</nullaway.exempt>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:UnnamedVariable:ERROR -Xep:PatternMatchingInstanceof:ERROR -Xep:IfChainToSwitch:ERROR -XepOpt:UnnamedVariable:OnlyRenameVariablesNamedUnused=false -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.polyqueue -XepExcludedPaths:.*/dev/polyqueue/(${nullaway.exempt})\.java</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.54.0</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.4</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds what Maven Central requires, for scripts/release.sh -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <!-- writes a POM in which all properties are resolved -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.10.2</version>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
