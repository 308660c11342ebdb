package io.vertikv.proof.programs;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A small program that uses a library and checks the results. Its arguments are a name for its keys and the servers'
 * addresses, each as {@code [USER:PASSWORD@]HOST:PORT}. If all held, it prints the library's version and a summary as its last line, and exits with 0.
 *
 * @param source its file among the resources
 * @param interpreter the command that runs that file
 * @param manifests the resources that pin the versions of its libraries
 * @param installer the command that installs these into the working folder; empty if the machine must have them
 */
record LibraryProgram(String name, String source, List<String> interpreter, List<String> manifests,
    List<String> installer) {
  static final String FRAMEWORKS_FOLDER = "frameworks/";
  private static final String FRAMEWORK_RUNNER = FRAMEWORKS_FOLDER + "run.sh";
  private static final String SEARCH_FOLDER = "search/";
  private static final List<String> NPM_MANIFESTS = List.of("package.json", "package-lock.json");
  private static final List<String> NPM = List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
  private static final List<String> PIP_MANIFESTS = List.of("requirements.txt");
  private static final List<String> PIP = pip("requirements.txt");
  private static final List<String> PYTHON = List.of("env", "PYTHONPATH=lib", "python3");
  private static final List<String> GO_MANIFESTS = List.of("go.mod", "go.sum");
  private static final List<String> GO = List.of("go", "mod", "download");
  private static final List<String> MAVEN_MANIFESTS = List.of("pom.xml");
  private static final List<String> MAVEN = List.of("mvn", "-B", "-q",
      "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies", "-DoutputDirectory=lib");

  static final List<LibraryProgram> OF_REDIS = List.of(node("bullmq", "bullmq.mjs"), sidekiq(), djangoChannels(),
      java("redisson", "Locks.java.txt"), node("rate-limiter-flexible", "rate-limiter.mjs"),
      node("node-redis-filters", "filters.mjs"), node("node-redis-json", "json.mjs"),
      new LibraryProgram("redis-py-series", "series.py", PYTHON, PIP_MANIFESTS, PIP),
      node("node-redis-series", "series.mjs"), java("jedis-series", "Series.java.txt"),
      searchInPython("redis-py-search", "redis-py-search.py", "redis-py.txt"),
      searchInPython("redisvl", "redisvl-search.py", "redisvl.txt"),
      searchInPython("redis-om-python", "redis-om-models.py", "redis-om.txt"),
      searchInPython("langchain", "langchain-stores.py", "langchain.txt"),
      searchInPython("langgraph", "langgraph-memory.py", "langchain.txt"),
      node("redis-om-node", "redis-om.mjs").inSearchFolder(), node("langchain-js", "langchain.mjs").inSearchFolder(),
      java("jedis-search", SEARCH_FOLDER + "JedisSearch.java.txt"),
      java("spring-ai", "SpringAi.java.txt").inSearchFolder());
  static final List<LibraryProgram> OF_SQL = List.of(
      new LibraryProgram("psql", "psql.sh", List.of("sh"), List.of(), List.of()),
      node("pg", "pg.mjs"), java("hibernate", "Shop.java.txt"), framework("django", PIP_MANIFESTS, PIP),
      framework("rails", List.of(), List.of()), framework("sqlalchemy", PIP_MANIFESTS, PIP),
      framework("asyncpg-listen", PIP_MANIFESTS, PIP),
      framework("flyway", MAVEN_MANIFESTS, MAVEN), framework("sequelize", NPM_MANIFESTS, NPM),
      framework("typeorm", NPM_MANIFESTS, NPM), framework("knex", NPM_MANIFESTS, NPM),
      framework("pgx", GO_MANIFESTS, GO), framework("asyncpg", PIP_MANIFESTS, PIP),
      framework("jooq", MAVEN_MANIFESTS, MAVEN), framework("liquibase", MAVEN_MANIFESTS, MAVEN),
      framework("drizzle", NPM_MANIFESTS, NPM));
  /** Each adds to the list {@code sentinel:NAME} until the key {@code sentinel:stop} exists. */
  static final List<LibraryProgram> OF_SENTINEL = List.of(node("ioredis", "sentinel.mjs"),
      new LibraryProgram("redis-py", "sentinel.py", List.of("python3"), List.of(), List.of()),
      java("jedis", "SentinelWriter.java.txt"), java("lettuce", "SentinelWriter.java.txt"),
      node("ioredis-replica", "sentinel.mjs"), java("lettuce-replica", "SentinelWriter.java.txt"),
      new LibraryProgram("sidekiq", "sentinel.rb", List.of("ruby"), List.of(), List.of()));
  /** Each prints how many jobs it has run, and in how many seconds. */
  static final List<LibraryProgram> OF_JOBS = List.of(node("bullmq", "bullmq-load.mjs"),
      new LibraryProgram("sidekiq", "sidekiq-load.rb", List.of("ruby"), List.of(), List.of()));
  static final List<LibraryProgram> ALL = Stream.concat(OF_REDIS.stream(), OF_SQL.stream()).toList();

  private static LibraryProgram node(String name, String source) {
    return new LibraryProgram(name, source, List.of("node"), NPM_MANIFESTS, NPM);
  }

  private static LibraryProgram sidekiq() {
    return new LibraryProgram("sidekiq", "sidekiq-jobs.rb", List.of("ruby"), List.of(), List.of());
  }

  private static LibraryProgram djangoChannels() {
    return new LibraryProgram("django-channels", "django-channels.py", PYTHON, PIP_MANIFESTS, PIP);
  }

  private static LibraryProgram searchInPython(String name, String source, String requirements) {
    return new LibraryProgram(name, source, PYTHON, List.of(requirements), pip(requirements)).inSearchFolder();
  }

  private static List<String> pip(String requirements) {
    return List.of("python3", "-m", "pip", "install", "--quiet", "--no-deps", "--target", "lib", "-r", requirements);
  }

  /** The libraries for search have their own manifests, because some need older clients than the other programs. */
  private LibraryProgram inSearchFolder() {
    return new LibraryProgram(name, SEARCH_FOLDER + source, interpreter,
        manifests.stream().map(SEARCH_FOLDER::concat).toList(), installer);
  }

  private static LibraryProgram java(String name, String source) {
    return new LibraryProgram(name, source, List.of(launcher(), "-XX:TieredStopAtLevel=1", "-cp", "lib/*"),
        MAVEN_MANIFESTS, MAVEN);
  }

  private static String launcher() { return Path.of(System.getProperty("java.home"), "bin", "java").toString(); }

  private static LibraryProgram framework(String name, List<String> manifests, List<String> installer) {
    return new LibraryProgram(name, FRAMEWORK_RUNNER, List.of("env", "JAVA=" + launcher(), "sh"),
        manifests.stream().map(FRAMEWORKS_FOLDER::concat).toList(), installer);
  }

  /** Then it has a project of several files, in a folder of its name beside its source. */
  boolean isFramework() {
    return source.equals(FRAMEWORK_RUNNER);
  }
}
