import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.net.*;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.*;
import org.apache.zookeeper.client.*;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.*;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * Plays the cases of cases.ts on ZooKeeper's own servers and client: one JSON line in, one out. All run in this JVM,
 * each case on an ensemble of its own.
 */
public class Driver {
  static final ObjectMapper JSON = new ObjectMapper();
  static final String HOST = "127.0.0.1";

  public static void main(String[] args) throws Exception {
    ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      JsonNode job = JSON.readTree(line);
      new Thread(() -> System.out.println(JSON.valueToTree(outcomeOf(job)))).start();
    }
    Runtime.getRuntime().halt(0);
  }

  static Map<String, Object> outcomeOf(JsonNode job) {
    try (var play = new Play(job)) {
      return Map.of("slot", job.get("slot"), "logs", play.run());
    } catch (Throwable error) {
      return Map.of("slot", job.get("slot"), "error", error + " in " + job.get("case"));
    }
  }

  static void await(String what, BooleanSupplier condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) throw new TimeoutException(what);
      Thread.sleep(25);
    }
  }

  static class Server extends QuorumPeerMain {
    Server(Properties settings) throws Exception {
      var config = new QuorumPeerConfig();
      config.parseProperties(settings);
      new Thread(() -> {
        try {
          runFromConfig(config);
        } catch (Exception error) {
          error.printStackTrace();
        }
      }).start();
      await("a server starts", () -> quorumPeer != null && quorumPeer.isAlive());
    }

    boolean serves() {
      var server = quorumPeer.getActiveServer();
      return server != null && server.isRunning();
    }

    boolean knows(long session) {
      return quorumPeer.getActiveServer().getZKDatabase().getSessionWithTimeOuts().containsKey(session);
    }
  }

  static class Handle extends ZooKeeper {
    Handle(int timeout, Watcher watcher, HostProvider hosts) throws IOException {
      super(HOST, timeout, watcher, false, hosts);
    }

    /** Drops the connection without a closeSession, as the end of the process does. */
    void kill() {
      cnxn.disconnect();
    }
  }

  static class Play implements AutoCloseable {
    final JsonNode given;
    final Path folder;
    final int firstPort;
    final int voters;
    final Server[] servers;
    final List<Client> clients = new ArrayList<>();
    /** Clients that are cut off reach only this socket, which closes every connection. */
    final ServerSocket deadEnd;

    Play(JsonNode job) throws IOException {
      given = job.get("case");
      folder = Path.of(job.get("folder").asText());
      firstPort = job.get("port").asInt();
      voters = given.get("servers").asInt();
      servers = new Server[voters + given.get("observers").asInt()];
      deadEnd = new ServerSocket(0, 50, InetAddress.getByName(HOST));
      new Thread(() -> {
        try {
          while (true) deadEnd.accept().close();
        } catch (IOException closed) {
          // The case is over.
        }
      }).start();
    }

    void start(int server) throws Exception {
      Path data = Files.createDirectories(folder.resolve("server" + server));
      Files.writeString(data.resolve("myid"), String.valueOf(server + 1));
      var settings = new Properties();
      given.get("settings").fields().forEachRemaining(each -> settings.put(each.getKey(), each.getValue().asText()));
      settings.putAll(Map.of("dataDir", data.toString(), "initLimit", "10", "syncLimit", "5"));
      settings.putAll(Map.of("standaloneEnabled", "false", "maxClientCnxns", "0"));
      settings.put("metricsProvider.className", "org.apache.zookeeper.metrics.impl.NullMetricsProvider");
      for (int other = 0; other < servers.length; other++) {
        int port = firstPort + 3 * other;
        String role = other < voters ? "participant" : "observer";
        settings.put("server." + (other + 1), "%s:%d:%d:%s;%1$s:%d".formatted(HOST, port + 1, port + 2, role, port));
      }
      servers[server] = new Server(settings);
    }

    List<Server> running() {
      return Arrays.stream(servers).filter(Objects::nonNull).toList();
    }

    boolean hasQuorum() {
      return 2 * Arrays.stream(servers, 0, voters).filter(Objects::nonNull).count() > voters;
    }

    /** Waits until the last step has had all its effects. */
    void settle() throws Exception {
      await("servers agree", () -> running().stream().allMatch(server -> server.serves() == hasQuorum()));
      for (Client client : clients) {
        if (!client.isOpen || client.isCut) continue;
        // A sync is answered after all earlier watch events.
        await("a client settles", () -> client.syncs() == hasQuorum());
      }
    }

    void awaitExpiry(Client client) throws Exception {
      await("a session expires", () -> running().stream().noneMatch(each -> each.knows(client.handle.getSessionId())));
    }

    void take(JsonNode step) throws Exception {
      Client client = step.has("client") ? clients.get(step.get("client").asInt()) : null;
      switch (step.get("kind").asText()) {
        case "requests" -> client.ask(step.get("requests"));
        case "close" -> client.close();
        case "kill" -> {
          client.kill();
          awaitExpiry(client);
        }
        case "cut" -> {
          client.isCut = true;
          // A new list of servers makes the client drop its connection.
          client.handle.updateServerList(HOST);
          awaitExpiry(client);
        }
        case "heal" -> {
          client.isCut = false;
          await("a client learns of its expiry", () -> client.hasExpired);
          client.open();
        }
        case "kill-server" -> {
          int server = step.get("server").asInt();
          servers[server].close();
          servers[server] = null;
          Thread.sleep(given.get("settings").get("tickTime").asInt());
        }
        case "start-server" -> start(step.get("server").asInt());
        default -> throw new IllegalArgumentException(step.toString());
      }
    }

    List<List<List<String>>> run() throws Exception {
      for (int server = 0; server < servers.length; server++) start(server);
      settle();
      for (int count = 0; count < given.get("clients").asInt(); count++) clients.add(new Client(this));
      var logs = new ArrayList<List<List<String>>>();
      logs.add(clients.stream().map(Client::takeLog).toList());
      for (JsonNode step : given.get("steps")) {
        take(step);
        settle();
        logs.add(clients.stream().map(Client::takeLog).toList());
      }
      return logs;
    }

    public void close() throws IOException {
      clients.forEach(Client::kill);
      running().forEach(Server::close);
      deadEnd.close();
    }
  }

  static class Client implements Watcher {
    final Play play;
    final Queue<String> log = new ConcurrentLinkedQueue<>();
    Handle handle;
    volatile boolean isOpen, isCut, hasExpired;

    Client(Play play) throws Exception {
      this.play = play;
      open();
    }

    void open() throws Exception {
      var addresses = new ArrayList<InetSocketAddress>();
      for (int server = 0; server < play.servers.length; server++) {
        addresses.add(new InetSocketAddress(HOST, play.firstPort + 3 * server));
      }
      var all = new StaticHostProvider(addresses);
      handle = new Handle(play.given.get("sessionTimeout").asInt(), this, new HostProvider() {
        public int size() { return all.size(); }
        public void onConnected() { all.onConnected(); }
        public boolean updateServerList(Collection<InetSocketAddress> list, InetSocketAddress own) { return true; }
        public InetSocketAddress next(long delay) {
          return isCut ? new InetSocketAddress(HOST, play.deadEnd.getLocalPort()) : all.next(delay);
        }
      });
      isOpen = true;
      hasExpired = false;
      await("a client connects", () -> handle.getState().isConnected());
      log.add("session " + handle.getSessionTimeout());
    }

    void close() throws InterruptedException {
      isOpen = false;
      handle.close();
    }

    void kill() {
      isOpen = false;
      handle.kill();
    }

    boolean syncs() {
      var code = new CompletableFuture<Integer>();
      handle.sync("/", (result, path, context) -> code.complete(result), null);
      return code.join() == 0;
    }

    List<String> takeLog() {
      var lines = new ArrayList<String>();
      while (!log.isEmpty()) lines.add(log.poll());
      return lines;
    }

    public void process(WatchedEvent event) {
      if (event.getPath() != null) log.add(event.getType() + " " + event.getPath());
      if (event.getState() != Event.KeeperState.Expired) return;
      log.add("expired");
      hasExpired = true;
    }

    /** Sends the requests without waiting for answers in between. */
    void ask(JsonNode requests) throws Exception {
      var answered = new CountDownLatch(requests.size());
      for (JsonNode request : requests) {
        Answer answer = (code, details) -> {
          String head = request.get("kind").asText() + " " + KeeperException.Code.get(code);
          log.add((head + " " + details).strip());
          answered.countDown();
        };
        try {
          send(request, answer);
        } catch (IllegalArgumentException invalidPath) {
          answer.take(KeeperException.Code.BADARGUMENTS.intValue(), "");
        }
      }
      await("answers to " + requests, () -> answered.getCount() == 0);
    }

    void send(JsonNode request, Answer answer) throws Exception {
      String path = request.path("path").asText();
      boolean watch = request.path("watch").asBoolean();
      AsyncCallback.VoidCallback plain = (code, at, context) -> answer.take(code, "");
      AsyncCallback.StatCallback withStat = (code, at, context, stat) -> answer.take(code, versionOf(code, stat));
      switch (request.get("kind").asText()) {
        case "create" -> handle.create(path, dataOf(request), ZooDefs.Ids.OPEN_ACL_UNSAFE, modeOf(request),
            (code, at, context, name) -> answer.take(code, code == 0 ? name : ""), null);
        case "setData" -> handle.setData(path, dataOf(request), versionIn(request), withStat, null);
        case "delete" -> handle.delete(path, versionIn(request), plain, null);
        case "exists" -> handle.exists(path, watch, withStat, null);
        case "sync" -> handle.sync(path, (code, at, context) -> answer.take(code, code == 0 ? at : ""), null);
        case "getData" -> handle.getData(path, watch, (code, at, context, data, stat) -> answer.take(code,
            code == 0 ? textOf(data) + " " + versionOf(code, stat) : ""), null);
        case "getChildren" -> handle.getChildren(path, watch, (AsyncCallback.ChildrenCallback)
            (code, at, context, names) -> answer.take(code, code == 0 ? String.join(",", new TreeSet<>(names)) : ""),
            null);
        default -> {
          var operations = new ArrayList<Op>();
          request.get("operations").forEach(each -> operations.add(operationOf(each)));
          // The asynchronous call never answers an empty list once the handle is closed.
          if (operations.isEmpty()) answer.take(0, textOf(handle.multi(operations)));
          else handle.multi(operations, (code, at, context, results) -> answer.take(code, textOf(results)), null);
        }
      }
    }
  }

  interface Answer {
    void take(int code, String details);
  }

  static byte[] dataOf(JsonNode request) {
    return request.get("data").asText().getBytes(StandardCharsets.UTF_8);
  }

  static int versionIn(JsonNode request) {
    return request.path("version").asInt(-1);
  }

  static String versionOf(int code, Stat stat) {
    return code == 0 ? "v" + stat.getVersion() : "";
  }

  static CreateMode modeOf(JsonNode request) {
    boolean isSequential = request.path("sequential").asBoolean();
    if (request.path("ephemeral").asBoolean()) {
      return isSequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
    }
    return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
  }

  static Op operationOf(JsonNode operation) {
    String path = operation.get("path").asText();
    return switch (operation.get("type").asText()) {
      case "create" -> Op.create(path, dataOf(operation), ZooDefs.Ids.OPEN_ACL_UNSAFE, modeOf(operation));
      case "setData" -> Op.setData(path, dataOf(operation), versionIn(operation));
      case "delete" -> Op.delete(path, versionIn(operation));
      default -> Op.check(path, versionIn(operation));
    };
  }

  static String textOf(byte[] data) {
    return data == null ? "" : new String(data, StandardCharsets.UTF_8);
  }

  static String textOf(List<OpResult> results) {
    return results == null ? "" : String.join(",", results.stream().map(result -> textOf(result)).toList());
  }

  static String textOf(OpResult result) {
    if (result instanceof OpResult.ErrorResult failed) return KeeperException.Code.get(failed.getErr()).name();
    if (result instanceof OpResult.CreateResult created) return created.getPath();
    return result instanceof OpResult.SetDataResult set ? versionOf(0, set.getStat()) : "OK";
  }
}
