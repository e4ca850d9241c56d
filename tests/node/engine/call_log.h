// A store and a performer that append their calls to one log, so that tests can check the order.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/engine/driver.h"
#include "node/engine/memory_store.h"
#include "simulation/disk/forwarding_store.h"

namespace tests {

class LoggingStore final : public simulation::ForwardingStore {
 public:
  LoggingStore(node::MemoryStore& store, std::vector<std::string>& log)
      : ForwardingStore(store), log_(log) {}

  boost::system::result<void, node::CommitError> commit() override {
    auto result = ForwardingStore::commit();
    log_.push_back(result ? "committed" : "commit failed");
    return result;
  }
  void abort() override {
    ForwardingStore::abort();
    log_.push_back("aborted");
  }
  boost::system::result<void, node::CommitError> do_idle_work() override {
    if (!std::exchange(fail_ahead_, false)) return ForwardingStore::do_idle_work();
    return node::CommitError(node::CommitFailure::kIo, "a damaged page");
  }
  void fail_ahead() { fail_ahead_ = true; }

 private:
  std::vector<std::string>& log_;
  bool fail_ahead_ = false;
};

class LoggingPerformer final : public node::Performer {
 public:
  explicit LoggingPerformer(std::vector<std::string>& log) : log_(log) {}

  void perform(node::Effects&& effects) override {
    for (const node::HttpReply& reply : effects.replies) {
      log_.push_back("reply " + std::to_string(reply.exchange.value));
      replies.push_back(reply);
    }
    if (!effects.sends.empty()) log_.push_back("send");
    if (!effects.dials.empty()) log_.push_back("dial");
    for (const node::LogLine& notice : effects.notices) notices.push_back(notice.text);
    for (const slack::Sample& sample : effects.samples) {
      if (sample.metric == slack::Metric::kEventParsing) parsing_ms.push_back(sample.value);
    }
  }
  void drop_links() override { log_.push_back("drop links"); }
  void drop_exchanges(node::ExchangeId first_kept) override {
    log_.push_back("drop exchanges below " + std::to_string(first_kept.value));
  }

  std::vector<node::HttpReply> replies;
  std::vector<std::string> notices;
  std::vector<double> parsing_ms;

 private:
  std::vector<std::string>& log_;
};

}  // namespace tests
