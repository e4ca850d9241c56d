#include "simulation/operators/write_concern.h"

#include "simulation/nemesis/nemesis.h"

namespace simulation {

void ask_and_wait(const StepContext& run, std::size_t step, NodeIndex peer,
                  AdminClient::Question question, const OnDurable& then) {
  RandomStream random = run.steps.random_for(step, "write concern");
  question.target += "?wait=" + random.pick(std::vector<std::string>{"local", "2", "all"});
  const Time asked = run.scheduler.now();
  const std::uint64_t store_generation = run.cluster.machine(peer).store_generation();
  const auto answered = [=, &run](const AdminClient::Response& answer) {
    std::vector<NodeIndex> holders;
    if (answer.status != 200) return then(answer, holders);
    const nlohmann::json& wait = answer.body.at("wait");
    for (const nlohmann::json& name : wait.at("durable_on")) {
      const auto node = static_cast<NodeIndex>(name.get<std::string>().front() - 'a');
      // The answering peer learns only after a while that another peer has lost its disk.
      const bool intact = node == peer
                              ? run.cluster.machine(peer).store_generation() == store_generation
                              : run.checker.intact_since(node) + Nemesis::kRecoveryTime < asked;
      if (intact) holders.push_back(node);
      if (node != peer) run.coverage.reach(CoveragePoint::kDurableOnOtherPeer);
    }
    then(answer, holders);
  };
  run.admin.ask(peer, question, answered);
}

}  // namespace simulation
