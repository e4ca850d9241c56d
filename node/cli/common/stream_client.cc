#include "node/cli/common/stream_client.h"

#include <iostream>
#include <optional>
#include <thread>
#include <utility>

#include "node/admin/streams.h"
#include "node/cli/common/sse_parser.h"
#include "node/os/log.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr auto kStreamSilenceMax = 3 * AdminStreams::kKeepAliveEvery;
constexpr std::chrono::milliseconds kPauseBetweenPeers{50};  // Prevents a busy loop.
constexpr std::chrono::seconds kPauseBetweenRounds{1};

// The outcome of one connection.
struct StreamAttempt {
  std::string error;             // Why it ended.
  std::optional<int> exit_code;  // Set if no other peer should be tried.
  bool advanced = false;         // The peer served the stream.
  bool denied = false;           // Asking this peer again will not help.
};

// Returns false if the connection should be closed.
bool take_stream_piece(std::string_view piece, const std::string& address, SseParser& parser,
                       StreamRequest& request, StreamAttempt& attempt) {
  const auto events = parser.parse(piece);
  if (!events) {
    attempt.error = address + ": " + events.error().message;
    return false;
  }
  for (const SseEvent& event : *events) {
    auto data = exact_json_from(event.data, address);
    if (!data) {
      attempt.error = data.error().message;
      return false;
    }
    if (event.name == kEndMessage) {
      attempt.error = std::string(address).append(": ").append(slack::string_at(*data, "reason"));
      const std::string code = slack::string_at(*data, "code");
      if (code == "complete") attempt.exit_code = kDone;
      if (code == "revoked") attempt.exit_code = kFailed;
    } else {
      attempt.advanced = attempt.advanced || event.name == kSyncedMessage;
      request.on_message(event.name, *std::move(data));
    }
  }
  if (std::exchange(request.last_id, parser.last_id()) != parser.last_id()) attempt.advanced = true;
  if (std::cout.flush()) return true;
  attempt.exit_code = kDone;  // main() reports the failed output.
  return false;
}

StreamAttempt attempt_stream(AdminClient& client, StreamRequest& request) {
  StreamAttempt attempt;
  SseParser parser(request.last_id);
  const auto answer = client.stream(request.target, request.last_id, [&](std::string_view piece) {
    return take_stream_piece(piece, client.address(), parser, request, attempt);
  });
  if (!attempt.error.empty()) return attempt;
  if (!answer) {
    attempt.error = answer.error().message;
  } else if (answer->status == 200) {
    attempt.error = client.address() + " ended the stream";
  } else {
    attempt.error = client.address() + ": " + refusal_in(*answer).message;
    attempt.denied = answer->status / 100 == 4;
    if (answer->status == 400) attempt.exit_code = kUnusable;
  }
  return attempt;
}

crdt::Result<std::vector<AdminClient>> open_stream_clients(const AdminOptions& options) {
  AdminOptions only_first = options;
  if (options.addresses.size() > 1) only_first.addresses.resize(1);
  auto first = AdminClient::open(only_first, kStreamSilenceMax);
  if (!first) return first.error();
  std::vector<AdminClient> clients;
  clients.push_back(*std::move(first));
  for (std::size_t i = 1; i < options.addresses.size(); ++i) {
    auto client = clients.front().at(options.addresses[i], kStreamSilenceMax);
    if (!client) return client.error();
    clients.push_back(*std::move(client));
  }
  return clients;
}

}  // namespace

const char* failover_help() {
  return "With several --address options, the command continues on the next peer when one fails.\n"
         "That needs a token from `muster admins grant`: a local token works on one peer only.\n\n";
}

int read_stream(const AdminOptions& options, StreamRequest request) {
  auto clients = open_stream_clients(options);
  if (!clients) return failed(clients.error(), kUnusable);
  const std::size_t peers = clients->size();
  bool started = false;
  std::size_t failures = 0;  // Consecutive attempts that did not advance.
  std::size_t denials = 0;   // Consecutive attempts that were denied.
  for (std::size_t peer = 0;; peer = (peer + 1) % peers) {
    const StreamAttempt attempt = attempt_stream((*clients)[peer], request);
    if (attempt.exit_code == kDone) return kDone;
    if (attempt.exit_code) return failed(crdt::Error(attempt.error), *attempt.exit_code);
    started = started || attempt.advanced;
    failures = attempt.advanced ? 0 : failures + 1;
    denials = attempt.denied ? denials + 1 : 0;
    if (denials == peers || (failures == peers && !(started && request.follow))) {
      return failed(crdt::Error(attempt.error));
    }
    if (failures <= peers) {  // A long outage is reported once for each peer.
      std::cerr << "muster: " << escape_control(attempt.error) << "; trying "
                << (*clients)[(peer + 1) % peers].address() << "\n";
    }
    const bool round_failed = failures > 0 && failures % peers == 0;
    std::this_thread::sleep_for(round_failed ? kPauseBetweenRounds : kPauseBetweenPeers);
  }
}

}  // namespace node::cli
