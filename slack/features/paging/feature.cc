#include "slack/features/paging/feature.h"

#include <algorithm>
#include <functional>
#include <set>
#include <type_traits>
#include <utility>

#include "slack/features/paging/front/answers.h"
#include "slack/features/paging/front/pager_commands.h"
#include "slack/features/paging/hooks.h"
#include "slack/features/paging/parts.h"
#include "slack/features/paging/routes.h"

namespace slack::paging {
namespace {

class PagingFeature final : public Feature {
 public:
  PagingFeature(std::shared_ptr<alerts::PageDirectory> directory,
                std::shared_ptr<alerts::PagingHealthSource> health)
      : directory_(std::move(directory)), health_(std::move(health)) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "paging",
            .version = 2,
            .initial_rows = 10'000,  // As for boards.
            .counters = {kPageMessagesSent, kPageAttemptsFailed},
            .hooks = paging_hooks()};
  }

  void start(FeatureContext& context) override {
    parts_ = std::make_unique<PagingParts>(context, *directory_);
    *health_ = [&parts = *parts_] { return parts.losses.health(); };
    directory_->homes = [&parts = *parts_](const std::string& person) {
      const std::set<std::string> ids = users::PeopleList(parts.context).ids_of(person);
      std::set<Home> homes;
      const auto add = [&](const Home& home) {
        if (person.empty() || alerts::may_have_paged(parts.context, home, ids)) homes.insert(home);
      };
      std::ranges::for_each(parts.escalator.incidents(), add);
      std::ranges::for_each(parts.watch.active_incidents(), add);
      return homes;
    };
    directory_->run = [this](const Caller& caller, const PagerCommand& command,
                             const crdt::RequestId& id) {
      return act_as(caller, [&](const auto& call) { return run_pager_command(call, command, id); });
    };
    directory_->press = [this](std::string_view value, const RequestOrigin& press) {
      return act_as(
          {.role = Role::kResponder, .user = std::string(press.user), .is_from_page = true},
          [&](const auto& call) { return answer_as(call, value, press); });
    };
    directory_->send_test = std::bind_front(&PagingFeature::send_test_page, this);
  }

  [[nodiscard]] std::vector<Route> routes() override { return paging_routes(parts_); }
  [[nodiscard]] work::Workers workers() override { return parts_->workers; }
  [[nodiscard]] std::optional<crdt::Instant> tick_stranded() override {
    return parts_->alarm.tick();
  }

  [[nodiscard]] Backlog backlog() const override {
    const FiringAlerts totals = parts_->alert_pager.totals();
    Backlog backlog{
        .gauges = {{"alerts_firing", "Alerts that are firing.", totals.count},
                   {"alerts_unattended",
                    "Urgent alerts that nobody has answered, or whose policy reaches nobody.",
                    totals.unattended}}};
    parts_->dispatcher.outcomes().metrics().add_to(backlog);
    return backlog;
  }

 private:
  template <class Action>
  std::invoke_result_t<Action, const OnCallScope&> act_as(const Caller& caller,
                                                          const Action& action) {
    FeatureContext& context = parts_->context;
    OnCallSetup setup(context);
    const Audit audit = [&](const AuditEvent& event) { context.audit(caller.user, event); };
    return action(parts_->scope_of(caller, audit, setup));
  }

  void send_test_page(const std::string& user, const alerts::OnTested& done) {
    const std::vector<Contact> contacts = OnCallSetup(parts_->context).contacts(user);
    parts_->test_pages.send(parts_->context, user, contacts, [=](const auto& results) {
      std::vector<alerts::TestedContact> tested(results.size());
      for (std::size_t i = 0; i < results.size(); ++i)
        tested[i] = {contacts[i].provider->name, results[i].error};
      done(tested);
    });
  }

  std::shared_ptr<alerts::PageDirectory> directory_;
  std::shared_ptr<alerts::PagingHealthSource> health_;
  std::unique_ptr<PagingParts> parts_;
};

}  // namespace

std::unique_ptr<Feature> make_feature(std::shared_ptr<alerts::PageDirectory> directory,
                                      std::shared_ptr<alerts::PagingHealthSource> health) {
  return std::make_unique<PagingFeature>(std::move(directory), std::move(health));
}

}  // namespace slack::paging
