// Two complete nodes that receive arbitrary content from a trusted source, between requests from
// users and operators.
//
// One node imports the content and replicates it to the other. Neither may crash, leave a request
// unanswered or produce an invalid Slack message.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/byte_io.h"
#include "crdt/base/request_id.h"
#include "crdt/document/document.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/repository/repository.h"
#include "gossip/crypto/noise_keys.h"
#include "node/core/admin_token.h"
#include "node/state/export.h"
#include "node/state/records.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/workspace/chat/board/record.h"
#include "slack/workspace/outbound/block_limits.h"
#include "slack/workspace/outbound/web_api.h"
#include "slack/workspace/persona/model/user.h"
#include "tests/support/fuzz_target.h"
#include "tests/support/replica_cluster.h"

namespace {

using namespace std::chrono_literals;
using crdt::BytesView;
using nlohmann::json;

constexpr std::size_t kStepsMax = 48;   // Longer inputs only repeat the same cases.
constexpr std::size_t kCopiesMax = 40;  // Copies of one leaf, one per task. A board shows 24 tasks.
// Exceeds the limit of 3,000 characters for a task's text.
constexpr std::size_t kLongBytes = 4'000;

constexpr std::array<std::string_view, 9> kKeys{// Here and below, '*' stands for a name.
                                                "channel/T1/C1",  "board/T1/C1", "cluster/horizon",
                                                "cluster/admins", "config/x",    "board/T1",
                                                "persona/T1/U1",  "board/*",     "channel/*"};

constexpr std::array<std::string_view, 24> kPaths{
    "t/*/core",   "t/*/text", "t/*/status",   "t/*/who/U1",  "t/*/who/*",   "n",
    "b/posted/*", "b/shown",  "b/intent/*",   "b/pinned",    "value",       "who/*",
    "token/*",    "before",   "of/*",         "e/*/name",    "e/*/picture", "d/default/name",
    "t/*/other",  "h/*",      "b/updating/*", "b/retired/*", "b/unpin/*",   "b/failed/chat.update"};

// Used in addition to ids in Muster's own format.
constexpr std::array<std::string_view, 7> kNames{"ann",
                                                 "channel/T1/C1",
                                                 "cluster/horizon",
                                                 "1790000000.000100",
                                                 "1790000000.000200",
                                                 ":palm_tree:",
                                                 "%"};

constexpr std::array<std::string_view, 22> kValues{
    // Values that are valid for some field, and that other fields must tolerate.
    "1",
    "0",
    "red",
    "done",
    "7b 1789999990",
    "7b! 1789999990",
    "7c 1",
    "disk",
    "1789999000",
    "999999999",
    "4294967295",
    "999999999z 1",
    "@ann",
    "<@U1>",
    "",
    "U1",
    "null",
    "1099511627776",
    "1789999999",
    "canceled",
    "{\"a\":1}",
    "1790000000.000100"};

constexpr std::array<std::string_view, 24> kCommands{
    "",          "list all",      "add disk full @ann !red",
    "1 !red",    "done 1",        "7 !green",
    "done 7b",   "reopen 7",      "cancel 7",
    "take 7",    "drop 7",        "7 -<@U1>",
    "7: other",  "list mine",     "list finished",
    "list !red", "list @ann",     "7b !done",
    "done 1 7",  "7 @me !yellow", "help",
    "close 7",   "7 <@U1>",       "add again"};

struct AdminRequest {
  std::string_view method;
  std::string_view target;
  std::string_view body;
};
constexpr std::array<AdminRequest, 13> kAdminRequests{{
    {"GET", "/status", ""},
    {"GET", "/metrics", ""},
    {"GET", "/peers", ""},
    {"GET", "/admins", ""},
    {"GET", "/config/x", ""},
    {"PUT", "/config/x", R"({"value":[1]})"},
    {"POST", "/forget", R"({"channel":"T1/C1"})"},
    {"POST", "/forget", R"({"before":1789990000})"},
    {"POST", "/admins/grant",
     R"({"name":"ann","role":"reader",)"
     R"("hash":"0000000000000000000000000000000000000000000000000000000000000000"})"},
    {"POST", "/admins/revoke", R"({"name":"ann"})"},
    {"GET", "/readyz", ""},
    {"GET", "/", ""},
    {"GET", "/peers/00", ""},
}};

constexpr std::array<std::string_view, 8> kAnswers{// Responses of Slack's Web API.
                                                   R"({"ok":true,"ts":"1790000000.000300"})",
                                                   R"({"ok":true,"ts":"1790000000.000100"})",
                                                   R"({"ok":true,"messages":[]})",
                                                   R"({"ok":false,"error":"message_not_found"})",
                                                   R"({"ok":false,"error":"not_in_channel"})",
                                                   R"({"ok":false,"error":"ratelimited"})",
                                                   R"({"ok":true})",
                                                   ""};

// Takes a length byte and up to that many bytes.
BytesView take_word(BytesView& bytes) {
  const BytesView word = bytes.substr(0, fuzz::take_byte(bytes));
  bytes.remove_prefix(word.size());
  return word;
}

// Takes one of the `usual` values, or an arbitrary word.
template <std::size_t kSize>
std::string_view take_one(BytesView& bytes, const std::array<std::string_view, kSize>& usual) {
  const std::size_t choice = fuzz::take_byte(bytes) % (kSize + 1);
  return choice < kSize ? usual[choice] : take_word(bytes);
}

crdt::RequestId request_of_trigger(std::size_t trigger) {
  return crdt::request_id_of({"A1", "T1", std::to_string(trigger)});
}

class Content {
 public:
  explicit Content(BytesView& bytes) : bytes_(bytes), cluster_(2, 1, options()) {
    cluster_.pass(1s);  // The nodes link. They take ownership of work only after more time.
  }

  void step() {
    const std::size_t node = fuzz::take_byte(bytes_) % 2;
    switch (fuzz::take_byte(bytes_) % 8) {
      case 0:
      case 1:
      case 2:
        return import_content(node);
      case 3:
        return ask_in_slack(node, cluster_.command(std::string(take_one(bytes_, kCommands))));
      case 4:
        return ask_in_slack(node, press());
      case 5:
        return ask_as_operator(node);
      case 6: {
        constexpr std::array<std::chrono::milliseconds, 4> kTimes{1s, 5s, 30s, 90s};
        return cluster_.pass(kTimes[fuzz::take_byte(bytes_) % kTimes.size()]);
      }
      default:
        cluster_.crash(node);
        cluster_.start(node);
    }
  }

  // Reads all imported content through the requests that scan a whole store.
  void end() {
    cluster_.pass(5s);
    for (std::size_t node = 0; node < cluster_.size(); ++node) {
      ask_in_slack(node, cluster_.command("list all"));
      ask(node, tests::ReplicaCluster::get("/status"));
    }
    export_all(cluster_.store(0));
  }

 private:
  tests::ReplicaCluster::Options options() {
    tests::ReplicaCluster::Options options;
    options.retention = {10min, 1min, 10s, 1min};
    options.slack = [this](std::size_t, const node::ApiCall& call) { return answer(call); };
    return options;
  }

  std::optional<node::ApiAnswer> answer(const node::ApiCall& call) {
    CHECK(json::accept(call.body));
    if (call.method == slack::kPostMessage || call.method == slack::kUpdateMessage) {
      CHECK(slack::check_message(call.body));
      board_ = call.body;
    }
    const int status = fuzz::take_byte(bytes_) % 8 == 7 ? 429 : 200;
    return node::ApiAnswer{call.call, status, 1s, std::string(take_one(bytes_, kAnswers))};
  }

  // --- Generated content ---

  // `number` identifies the task to name, unless the input selects another name.
  std::string name(BytesView& bytes, std::size_t number) {
    switch (fuzz::take_byte(bytes) % 4) {
      case 0:
        return std::string(take_one(bytes, kNames));
      case 3: {  // Up to the length limit of a path, which escaping can then exceed.
        const std::size_t size = fuzz::take_byte(bytes);
        return std::string(size, static_cast<char>(fuzz::take_byte(bytes)));
      }
      default:
        return crdt::to_hex(crdt::big_endian(number));
    }
  }

  // Replaces each '*' with a name.
  std::string named(BytesView& bytes, std::string text, std::size_t number) {
    for (std::size_t at = text.find('*'); at != std::string::npos; at = text.find('*', at)) {
      const std::string part = name(bytes, number);
      text.replace(at, 1, part);
      at += part.size();
    }
    return text;
  }

  std::string path(BytesView& bytes, std::size_t number) {
    std::string path(take_one(bytes, kPaths));
    if (path == "h/*") return crdt::marker_path(request_of_trigger(fuzz::take_byte(bytes) % 16));
    return named(bytes, std::move(path), number);
  }

  std::string value(BytesView& bytes) {
    const std::uint8_t kind = fuzz::take_byte(bytes) % 16;
    if (kind == 15) return crdt::big_endian(1);  // Refers to the request record in record().
    if (kind == 14) {                            // Longer than the limit for a task's text.
      const BytesView word = take_word(bytes);
      std::string out;
      while (!word.empty() && out.size() + word.size() <= kLongBytes) out += word;
      return out;
    }
    if (kind == 13) {
      constexpr std::size_t kDeep = crdt::kValueBytesMax / 2;
      return std::string(kDeep, '[') + std::string(kDeep, ']');
    }
    if (kind == 12) {
      const std::uint8_t state = fuzz::take_byte(bytes);
      crdt::Bytes shown = encode(
          slack::chat::Shown{state, state, state % 2 != 0, std::string(take_one(bytes, kNames))});
      shown.pop_back();  // The empty error, in whose place stored data can have any.
      return crdt::ByteWriter(std::move(shown)).length_prefixed(take_word(bytes)).take();
    }
    if (kind == 11) {
      return "operator " + crdt::to_hex(gossip::view_of(node::hash_token("ann.1")));
    }
    return std::string(take_one(bytes, kValues));
  }

  crdt::LwwTimestamp timestamp(BytesView& bytes) {
    const std::int64_t now = cluster_.now().wall.time_since_epoch().count();
    constexpr std::int64_t kHour = 3'600'000'000;
    const std::array<std::int64_t, 8> ranks{now,
                                            0,
                                            1,
                                            now - kHour,
                                            now + kHour,
                                            now + 10'000 * kHour,
                                            std::numeric_limits<std::int64_t>::max(),
                                            std::numeric_limits<std::int64_t>::min()};
    return {ranks[fuzz::take_byte(bytes) % ranks.size()]};
  }

  crdt::Leaf leaf(BytesView& bytes, const crdt::Dot& dot, std::size_t number) {
    std::string where = path(bytes, number).substr(0, crdt::kPathBytesMax);
    std::string what = value(bytes);
    const crdt::LwwTimestamp when = timestamp(bytes);
    const std::uint8_t who = fuzz::take_byte(bytes);
    std::string author = who % 4 == 3 ? std::string(take_word(bytes)) : "U" + std::to_string(who);
    author.resize(std::min(author.size(), crdt::kAuthorBytesMax));
    return {
        std::move(where), dot, when, {request_of_trigger(who), std::move(author)}, std::move(what)};
  }

  // Imports a document from a new replica id, so that it is concurrent with all existing data.
  // Sometimes adds a record from that replica.
  void import_content(std::size_t node) {
    const crdt::ReplicaId writer{++writers_};
    const std::string key = named(bytes_, std::string(take_one(bytes_, kKeys)), 0);
    crdt::Delta delta;
    std::uint64_t written = 0;
    for (std::size_t leaves = 1 + fuzz::take_byte(bytes_) % 8; leaves > 0; --leaves) {
      const std::size_t copies = fuzz::take_byte(bytes_) % 16 == 15 ? kCopiesMax : 1;
      const BytesView start = bytes_;
      for (std::size_t number = 0; number < copies; ++number) {
        bytes_ = start;
        delta.written.push_back(leaf(bytes_, {writer, ++written}, number));
        if (delta.written.back().path.empty()) delta.written.back().path = "n";
      }
    }
    delta.advance = {{writer, written}};
    crdt::Document document;
    CHECK(document.apply(delta) == crdt::Applied::kApplied);
    std::string lines = node::to_line(key, document);
    if (fuzz::take_byte(bytes_) % 4 == 3) lines += "," + node::to_line(record(writer, key));
    node::HttpRequest import = tests::ReplicaCluster::get("/import");
    import.method = "POST";
    import.body = "{\"lines\":[" + lines + "]}";
    ask(node, std::move(import));
  }

  crdt::Record record(crdt::ReplicaId writer, const std::string& key) {
    const crdt::WallTime made(std::chrono::microseconds(timestamp(bytes_).micros));
    switch (fuzz::take_byte(bytes_) % 3) {
      case 0:
        return node::request_record(
            writer, 1, {std::string(take_word(bytes_)), "", {made, crdt::document_id(key)}});
      case 1:
        return node::timeline_record(key, made, request_of_trigger(1),
                                     std::string(take_word(bytes_)));
      default:
        return {"q" + std::string(take_word(bytes_)).substr(0, crdt::kRecordKeyBytesMax - 1),
                std::string(take_word(bytes_))};
    }
  }

  // --- Requests ---

  // Presses a button of the latest board, or an invented button if there is no board.
  tests::SignedCommand press() {
    json button = {{"block_id", "0000000000000000"}, {"value", "done 7"}};
    std::size_t choice = fuzz::take_byte(bytes_);
    const json board = json::parse(board_, nullptr, false);
    const json* blocks = slack::member(board, "blocks");
    for (const json& block : blocks == nullptr ? json::array() : *blocks) {
      if (block["type"] != "actions" || choice-- != 0) continue;
      button = block["elements"][fuzz::take_byte(bytes_) % block["elements"].size()];
      button["block_id"] = block["block_id"];
    }
    const json payload = {
        {"type", "block_actions"},         {"api_app_id", "A1"},
        {"team", {{"id", "T1"}}},          {"user", {{"id", "U2"}, {"username", "ann"}}},
        {"channel", {{"id", "C1"}}},       {"trigger_id", "press " + std::to_string(++presses_)},
        {"actions", json::array({button})}};
    return cluster_.sign(slack::form_encode("payload", payload.dump()));
  }

  void ask_in_slack(std::size_t node, const tests::SignedCommand& command) {
    const std::string reply = ask(node, cluster_.request(command));
    CHECK(reply.empty() || slack::check_message(reply));
  }

  void ask_as_operator(std::size_t node) {
    const AdminRequest& asked = kAdminRequests[fuzz::take_byte(bytes_) % kAdminRequests.size()];
    node::HttpRequest request = tests::ReplicaCluster::get(std::string(asked.target));
    request.method = asked.method;
    request.body = asked.body;
    if (fuzz::take_byte(bytes_) % 4 == 3) request.authorization = "Bearer ann.1";
    ask(node, std::move(request));
  }

  // Returns the body of the reply, which must arrive within Slack's timeout of three seconds.
  std::string ask(std::size_t node, node::HttpRequest request) {
    const node::ExchangeId exchange = cluster_.submit(node, std::move(request));
    const auto answered = [&] { return cluster_.reply(node, exchange) != nullptr; };
    cluster_.pump();
    for (int waited = 0; waited < 30 && !answered(); ++waited) cluster_.pass(100ms);
    if (cluster_.given_up(node, exchange)) return {};
    CHECK(answered());
    const node::HttpReply& reply = *cluster_.reply(node, exchange);
    if (reply.content_type == node::kJson) CHECK(json::accept(reply.body));
    return reply.body;
  }

  static void export_all(node::MemoryStore& store) {
    crdt::Repository repository;
    repository.use(store.begin());
    CHECK(repository.open());
    CHECK(repository.scan_documents([](const std::string& key, const crdt::Document& document) {
      CHECK(node::parse_export(std::string_view(node::to_line(key, document))));
      static_cast<void>(slack::persona::read_user(document));
    }));
    store.abort();
  }

  BytesView& bytes_;
  std::string board_;  // The latest message that was posted or updated.
  std::uint64_t writers_ = 0;
  std::size_t presses_ = 0;
  tests::ReplicaCluster cluster_;
};

}  // namespace

FUZZ_TARGET(content) {
  Content content(bytes);
  for (std::size_t steps = 0; steps < kStepsMax && !bytes.empty(); ++steps) content.step();
  content.end();
}
