package io.vertikv.placement.host;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterCommandCodec;
import io.vertikv.placement.driver.AnswerCodec;
import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.OrderCodec;
import io.vertikv.placement.report.LedRegion;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.ReportCodec;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.Succession;
import io.vertikv.store.rpc.RequestKind;
import java.util.List;
import java.util.function.Function;

/**
 * The bytes between stores and the placement leader. Text is UTF-8 with a varint length before it.
 *
 * <pre>
 * request  kind u8 = 8 (PLACEMENT) | version u8 = 1 | what u8 | ...
 *   1 REGISTER  command sized, a PUT_STORE
 *   2 STORE     report sized | oldest read u64
 *   3 REGIONS   count u8 | report sized*
 *   4 ORDERS    count u8 | order sized*
 *   5 QUESTION  text
 *   6 NAMED     as REGISTER | name text | running ms u64
 *   7 STOPPING  as STORE
 *   8 CONFIRM   {@link FeedReport}
 *  45 ROUTES    term u64 | position u64
 *  56 LEASES    command sized
 * answer   version u8 = 1 | what u8 | ...
 *   1 STORE     term u64 | store's answer | keep from u64
 *   2 REGIONS   term u64 | count u8 | region's answer*
 *   3 DONE
 *   4 TOLD      text
 *   5 ELSEWHERE the leader's store u64, 0: not known
 *   6 REFUSED   text
 *   7 NOT_NOW   text
 *   8 NOT_READY as STORE | text
 *   9 NAME_WANTED
 *  10 ON_TIMELINE id u64
 *  11 OFF_TIMELINE
 *  12 GATHERED  as NOT_READY, with a text that may be empty | leading store u64 | successor u64
 *  45 ROUTES    term u64 | position u64 | count u16 | (region's descriptor | leader's store varint | leader's term varint)*
 *  56 LEASES    answer sized
 * </pre>
 */
public final class PlacementWire {
  private static final int VERSION = 1;
  private static final int REGISTER = 1;
  private static final int STORE = 2;
  private static final int REGIONS = 3;
  private static final int ORDERS = 4;
  private static final int QUESTION = 5;
  private static final int NAMED = 6;
  private static final int STOPPING = 7;
  private static final int CONFIRM = 8;
  /** Of the request and of its answer. */
  private static final int ROUTES = 45;
  /** Of the request and of its answer. */
  private static final int LEASES = 56;
  private static final int OF_STORE = 1;
  private static final int OF_REGIONS = 2;
  private static final int DONE = 3;
  private static final int TOLD = 4;
  private static final int ELSEWHERE = 5;
  private static final int REFUSED = 6;
  private static final int NOT_NOW = 7;
  private static final int NOT_READY = 8;
  private static final int NAME_WANTED = 9;
  private static final int ON_TIMELINE = 10;
  private static final int OFF_TIMELINE = 11;
  /** The leaders are gathered, or were and their store still serves. */
  private static final int GATHERED = 12;

  private PlacementWire() {}

  public static byte[] encode(PlacementRequest request) {
    ByteWriter out = new ByteWriter(256).u8(RequestKind.PLACEMENT.code()).u8(VERSION);
    switch (request) {
      case PlacementRequest.Register register -> out.u8(REGISTER).sized(ClusterCommandCodec.encode(register.store()));
      case PlacementRequest.RegisterNamed register -> out.u8(NAMED)
          .sized(ClusterCommandCodec.encode(register.store())).text(register.name()).u64(register.runningMillis());
      case PlacementRequest.OfStore of ->
        out.u8(of.stopping() ? STOPPING : STORE).sized(ReportCodec.encode(of.report())).u64(of.oldestRead());
      case PlacementRequest.OfRegions of -> {
        out.u8(REGIONS).u8(of.reports().size());
        for (RegionReport report : of.reports()) out.sized(ReportCodec.encode(report));
      }
      case PlacementRequest.Orders of -> {
        out.u8(ORDERS).u8(of.orders().size());
        for (Order order : of.orders()) out.sized(OrderCodec.encode(order));
      }
      case PlacementRequest.Confirm confirm -> confirm.report().writeTo(out.u8(CONFIRM));
      case PlacementRequest.Routes routes -> out.u8(ROUTES).u64(routes.term()).u64(routes.position());
      case PlacementRequest.Leases leases -> out.u8(LEASES).sized(leases.command().array());
      case PlacementRequest.Question question -> out.u8(QUESTION).text(question.text());
    }
    return out.toByteArray();
  }

  public static PlacementRequest request(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    if (in.u8() != RequestKind.PLACEMENT.code()) throw new MalformedBytes("not for placement");
    in.expectVersion(VERSION, "placement message");
    int what = in.u8();
    PlacementRequest request = switch (what) {
      case REGISTER -> new PlacementRequest.Register(registration(in.sized()));
      case NAMED -> new PlacementRequest.RegisterNamed(registration(in.sized()), in.text(), in.u64());
      case STORE, STOPPING ->
        new PlacementRequest.OfStore(ReportCodec.storeReport(in.sized()), in.u64(), what == STOPPING);
      case REGIONS -> new PlacementRequest.OfRegions(list(in, each -> ReportCodec.regionReport(each.sized())));
      case ORDERS -> new PlacementRequest.Orders(list(in, each -> OrderCodec.decode(each.sized())));
      case CONFIRM -> new PlacementRequest.Confirm(FeedReport.readFrom(in));
      case ROUTES -> new PlacementRequest.Routes(in.u64(), in.u64());
      case LEASES -> new PlacementRequest.Leases(Bytes.of(in.sized()));
      case QUESTION -> new PlacementRequest.Question(in.text());
      default -> throw new MalformedBytes("placement request " + what);
    };
    in.expectEnd();
    return request;
  }

  private static ClusterCommand.PutStore registration(byte[] bytes) {
    if (ClusterCommandCodec.decode(bytes) instanceof ClusterCommand.PutStore put) return put;
    throw new MalformedBytes("stores register, they do not command");
  }

  public static byte[] encode(PlacementAnswer answer) {
    ByteWriter out = new ByteWriter().u8(VERSION);
    switch (answer) {
      case PlacementAnswer.OfStore of -> write(of, out);
      case PlacementAnswer.NameWanted _ -> out.u8(NAME_WANTED);
      case PlacementAnswer.OfRegions of -> {
        out.u8(OF_REGIONS).u64(of.term()).u8(of.answers().size());
        for (RegionAnswer each : of.answers()) AnswerCodec.write(each, out);
      }
      case PlacementAnswer.Routes routes -> {
        out.u8(ROUTES).u64(routes.term()).u64(routes.position()).u16(routes.regions().size());
        for (LedRegion each : routes.regions()) {
          ReportCodec.write(each.region(), out);
          out.varint(each.leaderStore()).varint(each.term());
        }
      }
      case PlacementAnswer.OnTimeline on -> out.u8(ON_TIMELINE).u64(on.id());
      case PlacementAnswer.OffTimeline _ -> out.u8(OFF_TIMELINE);
      case PlacementAnswer.Leases leases -> out.u8(LEASES).sized(leases.answer().array());
      case PlacementAnswer.Done _ -> out.u8(DONE);
      case PlacementAnswer.Text told -> out.u8(TOLD).text(told.text());
      case PlacementAnswer.Elsewhere elsewhere -> out.u8(ELSEWHERE).u64(elsewhere.leaderStore());
      case PlacementAnswer.Refused refused -> out.u8(REFUSED).text(refused.reason());
      case PlacementAnswer.NotNow later -> out.u8(NOT_NOW).text(later.reason());
    }
    return out.toByteArray();
  }

  private static void write(PlacementAnswer.OfStore of, ByteWriter out) {
    int what = of.plan().lastLeading() != 0 ? GATHERED : of.waitsFor().isEmpty() ? OF_STORE : NOT_READY;
    AnswerCodec.write(of.answer(), out.u8(what).u64(of.term()));
    out.u64(of.keepFrom());
    if (what != OF_STORE) out.text(of.waitsFor());
    if (what == GATHERED) out.u64(of.plan().leading()).u64(of.plan().successor()).u64(of.plan().lastLeading());
  }

  public static PlacementAnswer answer(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "placement message");
    int what = in.u8();
    PlacementAnswer answer = switch (what) {
      case OF_STORE, NOT_READY, GATHERED -> new PlacementAnswer.OfStore(in.u64(), AnswerCodec.storeAnswer(in), in.u64(),
          what == OF_STORE ? "" : in.text(),
          what == GATHERED ? new Succession.Plan(in.u64(), in.u64(), in.u64()) : Succession.Plan.SPREAD);
      case NAME_WANTED -> new PlacementAnswer.NameWanted();
      case OF_REGIONS -> new PlacementAnswer.OfRegions(in.u64(), list(in, AnswerCodec::regionAnswer));
      case ROUTES -> new PlacementAnswer.Routes(in.u64(), in.u64(), ledRegions(in));
      case ON_TIMELINE -> new PlacementAnswer.OnTimeline(in.u64());
      case OFF_TIMELINE -> new PlacementAnswer.OffTimeline();
      case LEASES -> new PlacementAnswer.Leases(Bytes.of(in.sized()));
      case DONE -> new PlacementAnswer.Done();
      case TOLD -> new PlacementAnswer.Text(in.text());
      case ELSEWHERE -> new PlacementAnswer.Elsewhere(in.u64());
      case REFUSED -> new PlacementAnswer.Refused(in.text());
      case NOT_NOW -> new PlacementAnswer.NotNow(in.text());
      default -> throw new MalformedBytes("placement answer " + what);
    };
    in.expectEnd();
    return answer;
  }

  private static List<LedRegion> ledRegions(ByteReader in) {
    int count = in.u16();
    if (count > PlacementAnswer.Routes.PAGE_MAX) throw new MalformedBytes(count + " regions in one page");
    return in.list(count, _ -> new LedRegion(ReportCodec.descriptor(in), in.varint(), in.varint()));
  }

  private static <T> List<T> list(ByteReader in, Function<ByteReader, T> one) {
    int count = in.u8();
    if (count > PlacementRequest.BATCH_MAX) throw new MalformedBytes(count + " in one batch");
    return in.list(count, one);
  }
}
