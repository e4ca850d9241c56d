#include "node/demo/harness/consent.h"

#include "slack/fake/oauth.h"

namespace node::cli {
namespace {

HttpClient browser_tab(std::uint16_t port) { return {"127.0.0.1", port, std::chrono::minutes(1)}; }

crdt::Result<HttpAnswer> require_status(const std::string& step, int status,
                                        crdt::Result<HttpAnswer> answer) {
  if (!answer) return crdt::Error(step + ": " + answer.error().message);
  if (answer->status == status) return answer;
  return crdt::Error(step + " returned " + std::to_string(answer->status) + ": " + answer->body);
}

}  // namespace

crdt::Result<void> follow_consent_flow(const ConsentRoute& route, const AllowConsent& allow) {
  const auto link =
      require_status(route.link, 302, browser_tab(route.link_port).call({"GET", route.link}));
  if (!link) return link.error();
  const auto page = parse_url(link->header("location"));
  if (!page) return page.error();

  HttpClient tab = browser_tab(page->port);
  const auto allowed = require_status("the consent page", 302, allow(tab, page->target));
  if (!allowed) return allowed.error();

  const std::string_view cookie = link->header("set-cookie");
  HttpCall callback{"GET", slack::fake::url_target(allowed->header("location"))};
  callback.headers.emplace_back("Cookie", cookie.substr(0, cookie.find(';')));
  const auto done =
      require_status("the OAuth callback", 200, browser_tab(route.callback_port).call(callback));
  if (!done) return done.error();
  return {};
}

}  // namespace node::cli
