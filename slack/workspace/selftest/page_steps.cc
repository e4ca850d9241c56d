#include "slack/workspace/selftest/page_steps.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/url.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/oncall/test_answers.h"
#include "slack/domain/sites/place.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::selftest {
namespace {

constexpr const char* kAlertStep = "alert address";
constexpr const char* kLinkStep = "link address";
constexpr const char* kPagedNote = "paged";
constexpr std::chrono::seconds kPlanSpreadWait{2};  // For the other peers to learn of the run.
constexpr std::chrono::seconds kProviderWait{45};

void store_contact_results(FeatureContext& context, const std::string& id,
                           const std::vector<alerts::TestedContact>& contacts) {
  bool is_sent = false;
  std::map<std::string_view, int> counts;
  for (const auto& [provider, error] : contacts) {
    const int count = ++counts[provider];
    is_sent |= error.empty();
    store_result(
        context, id,
        crdt::concat(kContactStepPrefix, provider, count > 1 ? ' ' + std::to_string(count) : ""),
        error.empty() ? passed()
                      : failed("The page was not sent: " + error + '.',
                               "Check the contact on your profile in the console, and the provider "
                               "with `muster providers`."));
  }
  store_result(context, id, kTestPageStep,
               is_sent ? passed()
                       : failed(contacts.empty() ? "You have no contact."
                                                 : "None of your contacts has taken the page.",
                                "Add a contact that works on your profile in the console."));
}

void page_person_once(FeatureContext& context, const alerts::PageDirectory& pages, const Run& run) {
  if (run.plan.user.empty() || run.notes.contains(kPagedNote) || run.stopped_at()) return;
  store_note(context, run.plan.id, kPagedNote, "true");
  pages.send_test(run.plan.user, [&context, id = run.plan.id](const auto& contacts) {
    store_contact_results(context, id, contacts);
  });
}

// Passes if a peer that knows the run answers. `pattern` is the path of a route.
void probe_address(Trial& trial, const std::string& base_url, std::string_view pattern,
                   HttpCall call, const std::string& remedy, const Finish& finish) {
  const std::string& id = trial.run.plan.id;
  call.url = crdt::concat(base_url, pattern.substr(0, pattern.find('{')), id);
  const auto judge = [=, server = std::string(server_of_url(base_url))](const HttpResult& result) {
    if (result.status == 200 && string_at(parse_json(result.body).value_or(nullptr), "run") == id)
      return finish(passed(server + " leads to this cluster."));
    const std::string what = result.status == 0
                                 ? result.error
                                 : with_reason("HTTP " + std::to_string(result.status), result);
    finish(failed(server + " does not reach this cluster: " + what + '.',
                  remedy + " If only the peers cannot reach that address, try it from outside."));
  };
  trial.context.request(std::move(call), judge);
}

void post_test_alert(Trial& trial, const Finish& finish) {
  probe_address(trial, sites::console_url(trial.context.settings()), kTestAlertPath,
                {.headers = {{"Authorization", "Bearer " + trial.run.plan.secret}},
                 .body = R"({"title": "Self-test"})"},
                "Monitors send their alerts there. Set admin.public_url to an address that leads "
                "to the peers' admin listeners, and let the proxy pass /api/v1/alerts with its "
                "Authorization header.",
                finish);
}

void send_test_alert(Trial& trial, const Finish& finish) {
  const bool is_alone = trial.context.cluster().peers == 1;
  trial.awaited = [&trial, finish, is_alone, until = trial.now() + kPlanSpreadWait] {
    if (!is_alone && trial.now() < until) return false;
    post_test_alert(trial, finish);
    return true;
  };
}

void open_test_link(Trial& trial, const Finish& finish) {
  probe_address(trial, oncall::public_base_url(trial.context.settings()), kTestLinkPath,
                {.method = "GET"},
                "The links in pages lead there. Set paging.public_url to an address at which "
                "phones reach a peer, and let the proxy pass /paging.",
                finish);
}

void await_test_page(Trial& trial, const alerts::PageDirectory& pages, const Finish& finish) {
  if (!trial.run.has_passed(kAlertStep)) page_person_once(trial.context, pages, trial.run);
  trial.awaited = [&trial, finish, until = trial.now() + kProviderWait] {
    const auto stored = trial.run.results.find(kTestPageStep);
    if (stored == trial.run.results.end() && trial.now() < until) return false;
    finish(stored != trial.run.results.end()
               ? stored->second
               : failed("The peer that took the alert has not reported its page.",
                        "Check with `muster doctor` that all peers reach each other."));
    return true;
  };
}

void await_test_answer(Trial& trial, const Finish& finish) {
  if (!trial.run.has_passed(kTestPageStep)) return finish(skipped_for_lack_of(kTestPageStep));
  trial.keep(kPromptNote, "Acknowledge the test page that has just been sent to you.");
  trial.awaited = [&trial, finish, until = trial.now() + kPersonWait] {
    const bool is_answered = oncall::has_answered_test(trial.context, trial.run.plan.user);
    if (!is_answered && trial.now() < until) return false;
    trial.keep(kPromptNote, "");
    finish(is_answered ? passed()
                       : failed("No acknowledgement has arrived within two minutes.",
                                "If no page came, check your contacts and your phone's "
                                "notifications. If your answer failed, check that your phone "
                                "reaches the address of the links."));
    return true;
  };
}

}  // namespace

Section page_steps(const std::shared_ptr<alerts::PageDirectory>& pages) {
  const auto page = [pages](Trial& trial, const Finish& finish) {
    await_test_page(trial, *pages, finish);
  };
  const auto alert = [](Trial& trial, const Finish& finish) {
    if (!trial.run.plan.user.empty())
      oncall::expect_test_answer(trial.context, trial.run.plan.user);
    send_test_alert(trial, finish);
  };
  return {"Alert and page",
          {{kAlertStep, {}, alert},
           {kLinkStep, {}, open_test_link},
           {kTestPageStep, {kPersonFact}, page},
           {"answer", {kPersonFact}, await_test_answer}}};
}

RouteResponse receive_test_alert(FeatureContext& context, const alerts::PageDirectory& pages,
                                 const RouteRequest& request) {
  const auto run = find_run(context, request.parts.at(0));
  // Hashing keeps the time of the comparison independent of the secret.
  if (!run || run->has_ended() ||
      crdt::request_id_of({request.bearer_token}) != crdt::request_id_of({run->plan.secret})) {
    return error_response(404,
                          "this peer knows no such self-test, or the Authorization header is "
                          "missing; it may be cut off, or belong to another cluster");
  }
  page_person_once(context, pages, *run);
  return json_response({{"run", run->plan.id}});
}

RouteResponse serve_test_link(FeatureContext& context, const RouteRequest& request) {
  const auto run = find_run(context, request.parts.at(0));
  if (run && !run->has_ended()) return json_response({{"run", run->plan.id}});
  return error_response(
      404, "this peer knows no such self-test; it may be cut off, or belong to another cluster");
}

}  // namespace slack::selftest
