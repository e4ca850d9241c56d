#include "node/admin/previews.h"

#include "slack/domain/changes/impact.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/long_work.h"

namespace node {

struct ScannedPreview {
  PreviewScan scan;
  std::uint64_t version = 0;
  bool is_by_operator = false;
  std::string last_key{};

  // Returns whether the scan is complete.
  bool advance(crdt::Repository& repository, slack::Budget& budget) {
    const slack::ReadDocument read = [&](const std::string& key) {
      return repository.copy_of(key);
    };
    const std::size_t count = budget.left() / slack::Budget::kDocument + 1;
    for (const auto prefix :
         {slack::documents::kGroupedAlert.prefix, slack::documents::kKeyedAlert.prefix}) {
      for (const std::string& key : repository.document_keys(prefix, last_key, count)) {
        scan->add(key, read);
        last_key = key;
        if (!budget.spend(slack::Budget::kDocument)) return false;
      }
    }
    scan->finish();
    return true;
  }
};

crdt::Result<PreviewScan> scan_for_preview(AdminContext& context, const AdminRequest& request,
                                           slack::changes::Proposal& proposal,
                                           std::uint64_t version) {
  static constexpr slack::LongKind kOfOperators{
      "this peer is previewing other changes; try again in a moment",
      slack::LongKind::Order::kOneByOne, 8};
  static constexpr slack::LongKind kOfManagers = kOfOperators;
  const bool is_operator = request.caller.role == slack::Role::kOperator;
  const ScannedPreview* done = context.preview;
  if (done != nullptr && done->version == version && done->is_by_operator == is_operator)
    return done->scan;
  ScannedPreview preview{std::make_shared<slack::changes::ImpactScan>(proposal, is_operator),
                         version, is_operator};
  slack::Budget first;
  if (!preview.scan->is_needed() || preview.advance(context.repository, first)) return preview.scan;
  auto rest = [preview, http = request.http](AdminContext& later, slack::Budget& budget) mutable {
    if (!preview.advance(later.repository, budget)) return false;
    budget.spend(slack::Budget::kTurn);
    later.preview = &preview;
    std::ignore = serve_admin(later, http);
    return true;
  };
  if (context.queue_long(is_operator ? kOfOperators : kOfManagers, std::move(rest)))
    return PreviewScan();
  return crdt::Error(std::string(kOfOperators.refusal));
}

}  // namespace node
