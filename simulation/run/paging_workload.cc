#include "simulation/run/paging_workload.h"

#include <algorithm>
#include <utility>

#include "slack/json/json_reader.h"
#include "slack/text/calendar.h"

namespace simulation {
namespace {

constexpr Duration kProviderPeriod = 45s;  // The provider's faults change this often.
constexpr int kPagingAlertAttempts = 10;

nlohmann::json paging_config() {
  const auto text_of = [](Duration time) { return std::to_string(time / 1s) + 's'; };
  nlohmann::json config = nlohmann::json::parse(R"({
    "alerts": {"rules": [{"match": {"alertname": "Alert"}, "page": "team"}],
               "storm": {"max_incidents": 100, "minutes": 1}},
    "settings": {"reminders":
        {"no_lead_minutes": 0, "overdue_update_minutes": 0, "stale_task_minutes": 0}}})");
  for (const char* person : kPagedPeople) {
    for (const auto& [label, after] : kPagedContacts) {
      config["people"][person]["contacts"].push_back(
          {{"webhook", label}, {"after", text_of(after)}});
    }
    const nlohmann::json notify = nlohmann::json::array({nlohmann::json{{"person", person}}});
    config["policies"]["team"]["steps"].push_back(
        {{"notify", notify}, {"wait", text_of(kPagingStepWait)}});
  }
  return config;
}

}  // namespace

PagingWorkload::PagingWorkload(WorkloadContext context)
    : context_(std::move(context)),
      dice_(context_.plan.options.seed, "paging"),
      checks_(context_.cluster, context_.scheduler, context_.verdict),
      configured_(context_.cluster.size()) {}

void PagingWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.pages == 0) return;
  context_.cluster.set_pager([this](NodeIndex sender, const auto& call, const auto& on_result) {
    receive(sender, call, on_result);
  });
  for (NodeIndex peer = 0; peer < configured_.size(); ++peer) {
    context_.scheduler.at(1s, [this, peer] { configure(peer); });
  }
  context_.scheduler.at(1s, [this] { sample(); });
  const Duration gap = Duration(1min) / options.pages;
  int number = 0;
  for (Time at = 5s; at < options.length; at += dice_.exponential(gap)) {
    const std::string group = "page" + std::to_string(++number);
    const NodeIndex peer = dice_.below(configured_.size());
    context_.scheduler.at(at,
                          [this, group, at, peer] { fire(group, at, peer, kPagingAlertAttempts); });
  }
}

// A third of the periods have faults, unless the plan has none.
PagingWorkload::Reach PagingWorkload::reach_of(NodeIndex peer) const {
  const Plan& plan = context_.plan;
  const Time now = context_.scheduler.now();
  if (plan.faults.empty() || now >= plan.options.length) return Reach::kWorks;
  Dice period(plan.options.seed, "provider", static_cast<std::uint64_t>(now / kProviderPeriod));
  if (!period.chance(1, 3)) return Reach::kWorks;
  return static_cast<Reach>(Dice(period.next(), "peer", peer).below(4));
}

bool PagingWorkload::has_disk_fault(NodeIndex peer) const {
  const Time now = context_.scheduler.now();
  return std::ranges::any_of(context_.plan.faults, [&](const Fault& fault) {
    const bool disk = fault.kind == FaultKind::kDiskError || fault.kind == FaultKind::kReadError ||
                      fault.kind == FaultKind::kDiskFull || fault.kind == FaultKind::kSlowDisk;
    return disk && fault.at <= now && now <= fault.at + fault.lasts &&
           std::ranges::count(fault.nodes, peer) > 0;
  });
}

// Each peer gets the settings from the operator, so that none takes an alert without them.
void PagingWorkload::configure(NodeIndex peer) {
  context_.operators.ask(
      peer, {"POST", "/apply", paging_config()}, [this, peer](const auto& answer) {
        configured_[peer] = answer.status == 200;
        if (configured_[peer] || context_.scheduler.now() > context_.plan.options.length) return;
        context_.scheduler.after(1s, [this, peer] { configure(peer); });
      });
}

void PagingWorkload::fire(const std::string& group, Time start, NodeIndex peer, int attempts_left) {
  const auto retry = [=, this] {
    if (attempts_left == 0) return;
    context_.scheduler.after(
        1s, [=, this] { fire(group, start, (peer + 1) % configured_.size(), attempts_left - 1); });
  };
  if (!configured_[peer]) return retry();
  const nlohmann::json alert{{"status", "firing"},
                             {"labels", {{"alertname", "Alert"}, {"group", group}}},
                             {"startsAt", slack::timestamp_text(kRunBegins + start)}};
  const nlohmann::json body{{"groupKey", group}, {"alerts", nlohmann::json::array({alert})}};
  context_.operators.ask(peer, {"POST", "/api/v1/alerts/alertmanager", body},
                         [this, retry](const Operators::Answer& answer) {
                           if (answer.status != 200) return retry();
                           checks_.alert_accepted(slack::string_at(answer.body, "incident"));
                         });
}

void PagingWorkload::receive(NodeIndex sender, const slack::HttpCall& call,
                             const slack::OnHttpResult& on_result) {
  const nlohmann::json data = nlohmann::json::parse(call.body).at("data");
  PageMessage message{sender, data.at("person"), data.at("label"), {}};
  for (const nlohmann::json& page : data.at("pages")) {
    message.pages.push_back({page.at("incident"), page.at("id")});
  }
  const Reach reach = reach_of(sender);
  const bool accepted = reach == Reach::kWorks || reach == Reach::kLosesAnswers;
  checks_.attempted(message, accepted);
  const bool answers = reach == Reach::kWorks || reach == Reach::kRefused;
  const slack::HttpResult result{answers ? (accepted ? 204 : 503) : 0};
  context_.scheduler.after(answers ? dice_.between(2ms, 900ms) : Duration(call.timeout),
                           [on_result, result] { on_result(result); });
  if (!accepted || !dice_.chance(1, 4)) return;
  const std::string link = data.at("acknowledge_url");
  const NodeIndex peer = dice_.below(configured_.size());
  context_.scheduler.after(dice_.between(1s, 15s), [this, message, link, peer] {
    for (const PageName& name : message.pages) checks_.answered(name.incident);
    context_.operators.ask(peer, {"POST", link.substr(link.find("/paging/")), nullptr},
                           [](const Operators::Answer&) {});
  });
}

void PagingWorkload::sample() {
  std::vector<bool> able;
  bool calm = context_.calm();
  for (NodeIndex peer = 0; peer < configured_.size(); ++peer) {
    calm = calm && reach_of(peer) == Reach::kWorks;
    able.push_back(reach_of(peer) == Reach::kWorks && !has_disk_fault(peer));
  }
  checks_.sample(able, calm);
  if (!audited_) context_.scheduler.after(1s, [this] { sample(); });
}

void PagingWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.pages == 0) return;
  const Duration limit =
      2 * (send_bound(configured_.size()) + kPagingStepWait * kPagedPeople.size());
  for (Duration waited{}; checks_.unfinished() && waited < limit; waited += 5s) healed.pass(5s);
  audited_ = true;
  if (!checks_.unfinished()) return;
  context_.verdict.fail({"liveness", "a page that is due is sent",
                         "an alert was accepted, but no peer has its page",
                         context_.scheduler.now()});
}

}  // namespace simulation
