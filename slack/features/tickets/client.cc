#include "slack/features/tickets/client.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "slack/base/text/typed_text.h"

namespace slack::tickets {
namespace {

struct TrackerExchange {
  Connection connection;
  const RequestTemplate* request;
  HttpCall call;
  OnTrackerAnswer on_answer;
  crdt::Instant deadline;
  int redirects = 0;
};

// Unlike a browser, Muster repeats a POST after 301 and 302, which is what Gitea expects.
bool asks_to_repeat(const HttpCall& call, const HttpResult& result) {
  const int status = result.status;
  return status == 301 || status == 302 || status == 307 || status == 308 ||
         (status == 303 && call.method == "GET");
}

void send_to_tracker(FeatureContext& context, const std::shared_ptr<TrackerExchange>& exchange) {
  context.request(exchange->call, [&context, exchange](const HttpResult& result) {
    const std::string_view location = header_in(result, "location");
    if (location.empty() || !asks_to_repeat(exchange->call, result))
      return exchange->on_answer(read_answer(exchange->connection, *exchange->request, result));
    auto target = redirect_target(exchange->call.url, location);
    if (!target || ++exchange->redirects > kTrackerRedirectsMax) {
      return exchange->on_answer(
          {TrackerAnswer::Kind::kRefused,
           crdt::concat(exchange->connection.tracker->title, " redirects ",
                        target ? "too often" : "to another server, port or scheme",
                        ". Check the url")});
    }
    using std::chrono::milliseconds;
    exchange->call.url = *std::move(target);
    exchange->call.timeout =
        std::max(milliseconds(1),
                 std::chrono::ceil<milliseconds>(exchange->deadline - context.now().steady));
    send_to_tracker(context, exchange);
  });
}

}  // namespace

void ask_tracker(FeatureContext& context, const Connection& connection,
                 const RequestTemplate& request, const Values& values, OnTrackerAnswer on_answer) {
  send_to_tracker(context, std::make_shared<TrackerExchange>(TrackerExchange{
                               connection, &request, call_for(connection, request, values),
                               std::move(on_answer), context.now().steady + kTrackerTimeout}));
}

void find_site(FeatureContext& context, Connection& connection, OnTrackerAnswer on_answer) {
  const Tracker& tracker = *connection.tracker;
  if (!matches_pattern(tracker.site_for_url, connection.settings.url)) return on_answer({});
  ask_tracker(context, connection, tracker.site, {},
              [&connection, on_answer = std::move(on_answer)](const TrackerAnswer& answer) {
                if (answer.kind != TrackerAnswer::Kind::kOk) return on_answer(answer);
                std::string site = answer.value.is_string() ? answer.value.get<std::string>() : "";
                if (site.ends_with('/')) site.pop_back();
                if (!is_web_address(site)) {
                  return on_answer({TrackerAnswer::Kind::kRefused,
                                    connection.tracker->title + " did not name its site"});
                }
                connection.site = std::move(site);
                on_answer(answer);
              });
}

}  // namespace slack::tickets
