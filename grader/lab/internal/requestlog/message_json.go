package requestlog

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"reflect"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
)

// API returns the name of the API that the request belongs to, as in Kafka's
// request log: JOIN_GROUP, for example.
func (e Entry) API() string { return apis[e.Key].name }

// Header returns the header of the request, written as in Kafka's request log.
func (e Entry) Header() string {
	clientID, _ := jsontext.AppendQuote(nil, e.ClientID) // what is not UTF-8 is replaced
	return fmt.Sprintf(`{"requestApiKey":%d,"requestApiVersion":%d,"correlationId":%d,"clientId":%s,"requestApiKeyName":%q}`,
		e.Key, e.Version, e.CorrelationID, clientID, e.API())
}

// Bodies returns the request and the response, written as in Kafka's request
// log: JSON with the field names of Kafka's message definitions, only those of
// the request's version, and bytes in base64.
func (e Entry) Bodies() (request, response string) {
	return e.write(e.Request, apis[e.Key].request), e.write(e.Response, apis[e.Key].response)
}

// ErrorCode returns the error code of the response as a whole, 0 if there was
// no error.
func (e Entry) ErrorCode() int16 {
	if f := reflect.ValueOf(e.Response).Elem().FieldByName("ErrorCode"); f.IsValid() {
		return int16(f.Int())
	}
	return 0
}

// write returns the JSON of a request or response.
func (e Entry) write(message any, fields []field) string {
	var text bytes.Buffer
	out := jsontext.NewEncoder(&text, jsontext.AllowInvalidUTF8(true))
	e.writeStruct(out, reflect.ValueOf(message).Elem(), fields)
	return string(bytes.TrimSpace(text.Bytes()))
}

// writeStruct writes a struct of package kmsg. In a request or response, a
// field Version comes before the fields of the message.
func (e Entry) writeStruct(out *jsontext.Encoder, v reflect.Value, fields []field) {
	offset := 0
	if v.Type().Field(0).Name == "Version" {
		offset = 1
	}
	out.WriteToken(jsontext.BeginObject)
	for i, f := range fields {
		if e.Version >= f.first && e.Version <= f.last {
			out.WriteToken(jsontext.String(f.name))
			e.writeValue(out, v.Field(offset+i), f)
		}
	}
	out.WriteToken(jsontext.EndObject)
}

func (e Entry) writeValue(out *jsontext.Encoder, v reflect.Value, f field) {
	switch kind := v.Kind(); {
	case (kind == reflect.Pointer || kind == reflect.Slice) && v.IsNil() && f.nullable:
		out.WriteToken(jsontext.Null)
	case kind == reflect.Pointer:
		e.writeValue(out, v.Elem(), f)
	case kind == reflect.Struct:
		e.writeStruct(out, v, f.fields)
	case kind == reflect.Array: // a topic id, in the form of Kafka's class Uuid
		id := v.Interface().([16]byte)
		out.WriteToken(jsontext.String(base64.RawURLEncoding.EncodeToString(id[:])))
	case kind == reflect.Slice && f.fields != nil:
		out.WriteToken(jsontext.BeginArray)
		for i := range v.Len() {
			e.writeStruct(out, v.Index(i), f.fields)
		}
		out.WriteToken(jsontext.EndArray)
	default:
		json.MarshalEncode(out, v.Interface())
	}
}
