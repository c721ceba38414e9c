package requestlog

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// messages lists the APIs that a consumer group uses. Each has a line with its
// name and key, one with the fields of the request and one with those of the
// response.
//
// The names of the fields are those of Kafka's message definitions, which
// Kafka's request log prints. After a name, "?" means that the field can be
// null, ":2-4" and ":3-" in which versions it exists if not in all, and brackets
// contain its own fields. The order is that of the fields in kmsg's structs.
const messages = `
OFFSET_COMMIT 8
	groupId generationIdOrMemberEpoch:1- memberId:1- groupInstanceId?:7- retentionTimeMs:2-4 topics[name:0-9 topicId:10- partitions[partitionIndex committedOffset commitTimestamp:1-1 committedLeaderEpoch:6- committedMetadata?]]
	throttleTimeMs:3- topics[name:0-9 topicId:10- partitions[partitionIndex errorCode]]
OFFSET_FETCH 9
	groupId:0-7 topics?:0-7[name partitionIndexes] groups:8-[groupId memberId?:9- memberEpoch:9- topics?[name:8-9 topicId:10- partitionIndexes]] requireStable:7-
	throttleTimeMs:3- topics:0-7[name partitions[partitionIndex committedOffset committedLeaderEpoch:5-7 metadata? errorCode]] errorCode:2-7 groups:8-[groupId topics[name:8-9 topicId:10- partitions[partitionIndex committedOffset committedLeaderEpoch metadata? errorCode]] errorCode]
FIND_COORDINATOR 10
	key:0-3 keyType:1- coordinatorKeys:4-
	throttleTimeMs:1- errorCode:0-3 errorMessage?:1-3 nodeId:0-3 host:0-3 port:0-3 coordinators:4-[key nodeId host port errorCode errorMessage?]
JOIN_GROUP 11
	groupId sessionTimeoutMs rebalanceTimeoutMs:1- memberId groupInstanceId?:5- protocolType protocols[name metadata] reason?:8-
	throttleTimeMs:2- errorCode generationId protocolType?:7- protocolName? leader skipAssignment:9- memberId members[memberId groupInstanceId?:5- metadata]
HEARTBEAT 12
	groupId generationId memberId groupInstanceId?:3-
	throttleTimeMs:1- errorCode
LEAVE_GROUP 13
	groupId memberId:0-2 members:3-[memberId groupInstanceId? reason?:5-]
	throttleTimeMs:1- errorCode members:3-[memberId groupInstanceId? errorCode]
SYNC_GROUP 14
	groupId generationId memberId groupInstanceId?:3- protocolType?:5- protocolName?:5- assignments[memberId assignment]
	throttleTimeMs:1- errorCode protocolType?:5- protocolName?:5- assignment
CONSUMER_GROUP_HEARTBEAT 68
	groupId memberId memberEpoch instanceId? rackId? rebalanceTimeoutMs subscribedTopicNames? subscribedTopicRegex?:1- serverAssignor? topicPartitions?[topicId partitions]
	throttleTimeMs errorCode errorMessage? memberId? memberEpoch heartbeatIntervalMs assignment?[topicPartitions[topicId partitions]]
`

type api struct {
	name              string
	request, response []field
}

// field is a field of a message. It exists in the versions from first to last.
type field struct {
	name        string
	nullable    bool
	first, last int16
	fields      []field
}

// apis has the APIs of messages by their keys.
var apis = parseMessages(messages)

func parseMessages(text string) map[int16]api {
	out := map[int16]api{}
	for lines := range slices.Chunk(strings.Split(strings.TrimSpace(text), "\n"), 3) {
		name, key, _ := strings.Cut(lines[0], " ")
		request, response := fieldPattern.FindAllStringSubmatch(lines[1], -1), fieldPattern.FindAllStringSubmatch(lines[2], -1)
		out[parseVersion(key)] = api{name, parseFields(&request), parseFields(&response)}
	}
	return out
}

// fieldPattern matches a name, "?", versions and the bracket that begins its own
// fields, or one that ends them.
var fieldPattern = regexp.MustCompile(`(\w+)(\?)?(?::(\d+)-(\d*))?(\[)?|\]`)

// parseFields removes the matches up to the bracket that ends the list, and returns
// the fields in them.
func parseFields(matches *[][]string) (fields []field) {
	for len(*matches) > 0 {
		m := (*matches)[0]
		*matches = (*matches)[1:]
		if m[0] == "]" {
			break
		}
		f := field{name: m[1], nullable: m[2] != "", first: parseVersion(m[3]), last: math.MaxInt16}
		if m[4] != "" {
			f.last = parseVersion(m[4])
		}
		if m[5] != "" {
			f.fields = parseFields(matches)
		}
		fields = append(fields, f)
	}
	return fields
}

// parseVersion returns 0 if there is no number.
func parseVersion(text string) int16 {
	n, _ := strconv.ParseInt(text, 10, 16)
	return int16(n)
}
