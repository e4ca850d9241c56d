// Signed forms and JSON from Slack, from parsing through to the reply.
#include <nlohmann/json.hpp>

#include "crdt/document/document.h"
#include "slack/base/json/json_reader.h"
#include "slack/fake/chat_host.h"
#include "slack/workspace/inbound/http.h"
#include "slack/workspace/inbound/request.h"
#include "tests/support/fuzz_target.h"

namespace {

constexpr const char* kTimestamp = "1790000000";
constexpr crdt::WallTime kNow{std::chrono::seconds(1'790'000'000)};

// `document` contains the effects of the earlier commands.
void serve_fuzzed(slack::fake::ChatHost& host, const slack::Request& request,
                  crdt::Document& document, std::uint64_t event) {
  host.context().previous = document.version();
  const slack::fake::Served result = host.serve(request, document, event);
  CHECK(result.reply.empty() || slack::parse_json(result.reply));
  if (!result.delta) return;
  CHECK(document.apply(*result.delta) == crdt::Applied::kApplied);
}

}  // namespace

FUZZ_TARGET(slack) {
  slack::Verifier verifier("secret");
  slack::fake::ChatHost host;
  host.context().clock.wall = kNow;
  crdt::Document document;
  for (std::uint64_t event = 1; !bytes.empty(); ++event) {
    const std::uint8_t kind = fuzz::take_byte(bytes);
    crdt::Bytes body;
    // A command's text has the richest grammar, so some inputs consist of nothing else.
    if (kind % 4 == 0) {
      body = "team_id=T1&channel_id=C1&user_id=U1&user_name=ann&command=%2Fir&api_app_id=A1&text=";
      body += crdt::Bytes(fuzz::take_piece(bytes)) + "&trigger_id=" + std::to_string(event);
    } else {
      body = fuzz::take_piece(bytes);
    }
    const std::string signature = verifier.sign(kTimestamp, body);
    const slack::HttpRequest request{
        "POST",
        kind % 2 == 0 ? slack::kCommandsPath : slack::kEventsPath,
        kind % 4 == 3 ? "application/json" : "application/x-www-form-urlencoded",
        {kTimestamp, 1},
        {signature, 1},
        body};
    const slack::Request parsed = slack::read_http_request(request, verifier, kNow);
    if (slack::command_in(parsed) != nullptr) serve_fuzzed(host, parsed, document, event);
  }
}
