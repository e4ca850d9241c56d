#include "node/admin/previews.h"

#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "crdt/base/hash64.h"
#include "node/admin/apply.h"
#include "node/admin/apply_review.h"
#include "slack/domain/changes/unpageable.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/long_work.h"
#include "slack/runtime/feature/packed.h"

namespace node {
namespace {

// The last one runs without a pause, or a stream of small changes could put it off for ever.
constexpr int kPreviewAttemptsMax = 4;

// A usual step works out a schedule, both before and after the change.
constexpr std::size_t kPreviewStepCost = 3 * slack::Budget::kItem;

// Handoffs write to the same documents, and must not make a preview start again.
struct OverrideChanges : slack::Follower {
  OverrideChanges() : Follower(slack::documents::kSchedule.prefix) {}

  void update(const std::string& key, const crdt::Document& document) {
    const auto overrides = slack::oncall::stored_overrides(document);
    const std::uint64_t hash = overrides.empty() ? 0 : crdt::hash64(slack::pack(overrides));
    if (std::exchange(hashes[key], hash) != hash) ++generation;
  }

  std::map<std::string, std::uint64_t> hashes;
  std::uint64_t generation = 0;
};

std::uint64_t previewed_generation(AdminContext& context) {
  return slack::derived<slack::SettingsCopy>(context.documents).generation +
         slack::derived<OverrideChanges>(context.documents).generation;
}

}  // namespace

Preview::Preview(AdminContext& context, const AdminRequest& request, nlohmann::json file,
                 PreviewOptions options)
    : peer(view_of_peer(context)),
      generation(previewed_generation(context)),
      attempt(context.preview ? context.preview->attempt + 1 : 1),
      is_by_operator(request.caller.role == slack::Role::kOperator),
      planner(std::move(file), slack::derived<slack::SettingsCopy>(context.documents).settings,
              options.prune, &peer) {
  planner.add_steps(steps);
  if (!options.has_effects) return;
  steps.nest([this, lists_unpageable = !is_from_console(request)](slack::work::Steps& inner) {
    if (!planner.is_usable()) return;
    ApplyPlan& plan = planner.plan;
    scan.emplace(*plan.proposal, is_by_operator).add_steps(inner);
    if (lists_unpageable) add_newly_unpageable(inner, *plan.proposal, plan.unpageable);
  });
}

bool Preview::advance(slack::Budget& budget, std::size_t cost) {
  while (const std::size_t weight = steps.run_next()) {
    if (!budget.spend(weight * cost)) return false;
  }
  return true;
}

bool Preview::is_current(AdminContext& context) const {
  return generation == previewed_generation(context);
}

crdt::Result<std::shared_ptr<Preview>> preview_change(AdminContext& context,
                                                      const AdminRequest& request,
                                                      nlohmann::json file, PreviewOptions options) {
  static constexpr slack::LongKind kOfOperators{
      "this peer is previewing other changes; try again in a moment",
      slack::LongKind::Order::kOneByOne, 8};
  static constexpr slack::LongKind kOfManagers = kOfOperators;
  const bool is_operator = request.caller.role == slack::Role::kOperator;
  if (context.preview && context.preview->is_current(context) &&
      context.preview->is_by_operator == is_operator)
    return context.preview;
  const auto preview = std::make_shared<Preview>(context, request, std::move(file), options);
  if (preview->attempt == kPreviewAttemptsMax) preview->steps.run_all();
  // Most of the first steps are short, and an edit of one entry should not have to queue.
  if (slack::Budget first; preview->advance(first, slack::Budget::kItem / 2)) return preview;
  auto rest = [preview, http = request.http](AdminContext& later, slack::Budget& budget) {
    if (preview->is_current(later) && !preview->advance(budget, kPreviewStepCost)) return false;
    budget.spend(slack::Budget::kTurn);
    later.preview = preview;
    std::ignore = serve_admin(later, http);
    return true;
  };
  if (context.queue_long(is_operator ? kOfOperators : kOfManagers, std::move(rest)))
    return std::shared_ptr<Preview>();
  return crdt::Error(std::string(kOfOperators.refusal));
}

}  // namespace node
